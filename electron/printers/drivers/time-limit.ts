/** Aborts with `signal`, or after `ms`. In `AbortSignal.any`, Node.js 20 may collect an `AbortSignal.timeout` unfired. */
export function withTimeLimit(signal: AbortSignal, ms: number): AbortSignal {
  const limit = new AbortController();
  setTimeout(() => limit.abort(), ms).unref();
  return AbortSignal.any([signal, limit.signal]);
}
