/** What `renewed` rests on is V8's own affair: should it stop being so, `renewed` can go. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { renewed } from './renewed.ts';

/** Says how many MB came to lie among the old objects while 50,000 kB passed through a map that is old itself. */
const passing = (renews: boolean) => `
  import { getHeapSpaceStatistics } from 'node:v8';
  import { renewed } from '${new URL('renewed.ts', import.meta.url).href}';
  const old = () => getHeapSpaceStatistics().find(({ space_name }) => space_name === 'old_space').space_used_size;
  let map = new Map([[-1, []]]);
  gc();
  gc();
  const before = old();
  let most = before;
  for (let n = 0; n < 50_000; n++) {
    map = (${renews} ? renewed(map, n) : map).set(n, Array.from({ length: 128 }, () => n));
    map.delete(n - 64);
    if (n % 100 === 0) most = Math.max(most, old());
  }
  console.log((most - before) / 2 ** 20);
`;

it('a renewed map has the same entries in the same order', () => {
  const map = new Map([3, 1, 2].map((n) => [n, `${n}`]));
  for (let count = 0; count < 3_000; count++) expect([...renewed(map, count)]).toEqual([...map]);
});

it('what passes through a renewed map does not grow old', async () => {
  const flags = ['--import=tsx', '--expose-gc', '--min-semi-space-size=8', '--input-type=module', '--eval'];
  const megabytes = async (renews: boolean) =>
    Number((await promisify(execFile)(process.execPath, [...flags, passing(renews)])).stdout);
  expect(await megabytes(true)).toBeLessThan((await megabytes(false)) / 4);
});
