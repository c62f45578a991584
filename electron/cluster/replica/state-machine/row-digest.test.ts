import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { canonical } from '#shared/domain/canonical.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import { Digest, hashOf, HashSum } from './digest.ts';
import { RowDigest } from './row-digest.ts';

it('matches the current rows for any cache size', async () => {
  const change = fc.record({ id: fc.constantFrom(...'abcdefghij'.split('')), next: fc.option(fc.nat()) });
  await fc.assert(
    fc.property(
      fc.array(change, { maxLength: 80, size: 'max' }),
      fc.nat(4),
      fc.nat(4),
      (changes, waiting, more) => {
        const digest = new Digest(waiting);
        const tables = new ShopTables();
        const rows = new RowDigest(digest, tables, waiting + more);
        for (const { id, next } of changes) {
          const entity = next === null ? null : { id, next };
          const change = { table: 'counters', id, entity } as const;
          rows.update(change);
          tables.put(change);
        }
        const sum = new HashSum();
        for (const row of tables.counters.values()) sum.add(hashOf(canonical(['counters', row])));
        expect(digest.toString()).toBe(sum.toString());
      },
    ),
  );
});
