/** A bookend in OBJ: an L of 70 × 90 mm that is 60 mm wide. Its ends start at the inner corner, so they form a fan. */
export const BOOKEND_OBJ = [
  ...[0, 60].flatMap((y) =>
    [
      [4, 4],
      [4, 90],
      [0, 90],
      [0, 0],
      [70, 0],
      [70, 4],
    ].map(([x, z]) => `v ${x} ${y} ${z}`),
  ),
  'f 1 2 3 4 5 6',
  'f 7 12 11 10 9 8',
  ...[1, 2, 3, 4, 5, 6].map((n) => `f ${n} ${n + 6} ${(n % 6) + 7} ${(n % 6) + 1}`),
].join('\n');
