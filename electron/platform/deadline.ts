/** Settles like `promise`, or resolves with `late` after `ms`. */
export async function within<T, const L>(ms: number, promise: Promise<T>, late: L): Promise<T | L> {
  let timer: NodeJS.Timeout | undefined;
  const limit = new Promise<L>((resolve) => (timer = setTimeout(resolve, ms, late)));
  return Promise.race([promise, limit]).finally(() => clearTimeout(timer));
}

/** Resolves after `ms`, without keeping the process running. */
export const sleep = (ms: number): Promise<null> =>
  new Promise((resolve) => setTimeout(resolve, ms, null).unref());
