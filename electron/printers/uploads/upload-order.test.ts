import { expect, it } from 'vitest';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { mustWaitForHost } from './upload-order.ts';

/** Starts a job on `A` and then on `B`, and returns those that have to wait. */
function waiting(reported: Readonly<Record<string, Partial<PrinterStatus>>> = {}): string[] {
  const shop = new ShopFixture();
  const urls = { A: 'http://127.0.0.1:7125', B: 'http://localhost:7126' };
  shop.do(file('part'));
  for (const [id, url] of Object.entries(urls))
    shop.do(
      printer(id),
      spool(id),
      { type: 'job.create', id, fileId: fileId('part') },
      connect(id, { url }),
      { type: 'printer.clear', id },
      { type: 'job.start', id, printer: id, spool: id },
    );
  const idle = { state: 'idle', stale: false, uploadProgress: null } as const;
  const statuses = new Map(Object.keys(urls).map((id) => [id, { ...idle, ...reported[id] }]));
  return Object.keys(urls).filter((id) => mustWaitForHost(shop, statuses, id));
}

it('lets the earlier attempt go first', () => {
  expect(waiting()).toEqual(['B']);
});

it('passes a printer that is in use or silent, which then waits its turn', () => {
  expect(waiting({ A: { state: 'busy' } })).toEqual([]);
  expect(waiting({ A: { stale: true } })).toEqual([]);
  expect(waiting({ B: { uploadProgress: 0.5 } })).toContain('A');
});
