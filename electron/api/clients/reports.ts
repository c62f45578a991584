/** Builds reports from a read snapshot, in time slices. */
import type { ProfitQuery, ProfitReport, ProfitScope } from '#shared/contract/profit.ts';
import type { Report, ReportQuery, ReportScope } from '#shared/contract/reports.ts';
import type { State } from '#shared/domain/model.ts';
import { profitReport } from '#shared/reports/profit.ts';
import { aggregate, selectRows } from '#shared/reports/report.ts';
import { profitCsv, reportCsv } from '#shared/transfer/report-csv.ts';
import type { Workstation } from '../workstation-interface.ts';
import { coalesceChunks, runInSlices } from './time-slices.ts';

type Source = Pick<Workstation, 'shop'>;

/** Scans take turns, because concurrent ones would evict each other's segments from the archive's cache. */
let lastScan: Promise<unknown> = Promise.resolve();

function scan<Scope, Result>(
  source: Source,
  build: (shop: State, scope: Scope, now: number) => Generator<undefined, Result>,
  scope: Scope,
  signal?: AbortSignal,
) {
  const result = lastScan.then(async () => {
    const snapshot = source.shop.readSnapshot();
    try {
      return await runInSlices(build(snapshot, scope, Date.now()), signal);
    } finally {
      snapshot.end();
    }
  });
  // Drops the result, which can be large.
  lastScan = Promise.allSettled([result]).then(() => undefined);
  return result;
}

/** @param signal aborts the work and rejects the promise */
export async function readReport(source: Source, query: ReportQuery, signal: AbortSignal): Promise<Report> {
  return runInSlices(selectRows(await scan(source, aggregate, query, signal), query), signal);
}

/** Yields a report as UTF-8 CSV. Work starts when the first chunk is read. */
export async function* exportReport(
  source: Source,
  scope: ReportScope,
  signal?: AbortSignal,
): AsyncGenerator<Uint8Array> {
  for await (const chunk of coalesceChunks(reportCsv(await scan(source, aggregate, scope, signal))))
    yield Buffer.from(chunk);
}

export async function readProfit(
  source: Source,
  query: ProfitQuery,
  signal: AbortSignal,
): Promise<ProfitReport> {
  const report = await scan(source, profitReport, query, signal);
  return { ...report, rows: report.rows.slice(0, query.limit) };
}

/** Like `exportReport`. */
export async function* exportProfit(
  source: Source,
  scope: ProfitScope,
  signal?: AbortSignal,
): AsyncGenerator<Uint8Array> {
  for await (const chunk of coalesceChunks(profitCsv(await scan(source, profitReport, scope, signal))))
    yield Buffer.from(chunk);
}
