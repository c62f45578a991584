/**
 * Returns a function that counts each message from a printer, and says whether it is sending so much that it would hold up
 * the others. A small message counts as `minMessageBytes`.
 */
export function floodDetector(maxBytesPerSecond: number, minMessageBytes: number) {
  let since = 0;
  let bytes = 0;
  return ({ length }: Uint8Array): boolean => {
    const now = performance.now();
    if (now - since > 1000) {
      since = now;
      bytes = 0;
    }
    bytes += Math.max(length, minMessageBytes);
    return bytes > maxBytesPerSecond;
  };
}
