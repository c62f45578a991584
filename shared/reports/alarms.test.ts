import { expect, it } from 'vitest';
import { ReportQuery } from '../contract/reports.ts';
import { drain } from '../domain/steps.ts';
import { job, printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { HOUR_MS } from '../lib/time.ts';
import { aggregate } from './report.ts';

type Story = Readonly<{
  watched?: true;
  seenBy?: 'detector' | 'printer';
  dismissed?: true;
  end?: 'job.finish' | 'job.fail' | 'job.cancel';
}>;

/** Each story is one print on a printer of its own, on 1 January 1970. */
function alarmsOf(stories: readonly Story[], from = '1970-01-01') {
  const shop = new ShopFixture();
  for (const [n, { watched, seenBy, dismissed, end }] of stories.entries()) {
    const id = `X${n}`;
    shop.do(printer(id), spool(id), job(id, { printer: id, spool: id }), {
      type: 'job.start',
      id,
      cleared: true,
    });
    const print = shop.printer(id).print!;
    if (watched) shop.do({ type: 'print.watch', print });
    if (seenBy) shop.do({ type: 'print.alarm', print, seenBy, photoAt: null });
    if (dismissed) shop.do({ type: 'print.dismissAlarm', id: print });
    if (end) shop.do({ type: end, id });
  }
  return drain(aggregate(shop, ReportQuery.parse({ from, to: '1970-01-02' }), 48 * HOUR_MS)).alarms;
}

const CAUGHT = { watched: true, seenBy: 'detector', end: 'job.fail' } as const;

it("counts the detector's alarms apart from the printers' own", () => {
  expect(
    alarmsOf([
      CAUGHT,
      CAUGHT,
      { watched: true, seenBy: 'detector', dismissed: true, end: 'job.finish' },
      { watched: true, seenBy: 'detector', end: 'job.cancel' },
      { watched: true, end: 'job.finish' },
      { seenBy: 'printer', end: 'job.fail' },
    ]),
  ).toEqual({
    watched: 5,
    missed: 0,
    detector: { right: 2, wrong: 1, unanswered: 1 },
    printer: { right: 1, wrong: 0, unanswered: 0 },
  });
});

it('counts a failure as missed only if the print was watched', () => {
  const stories = [{ watched: true, end: 'job.fail' }, { end: 'job.fail' }, CAUGHT] as const;
  expect(alarmsOf(stories)).toMatchObject({ watched: 2, missed: 1 });
});

it('has no figures without watched prints or alarms that ended in the period', () => {
  expect(alarmsOf([{ end: 'job.fail' }, { watched: true, seenBy: 'detector' }])).toBeNull();
  expect(alarmsOf([CAUGHT], '1970-01-02')).toBeNull();
});
