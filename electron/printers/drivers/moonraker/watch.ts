/** Keeps a `Tracker` up to date from Moonraker's WebSocket, and passes on its reports. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { z } from 'zod';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { type ConnectOptions, DriverError } from '../driver.ts';
import { type HttpClient, encodePath, optionalJson } from '../http.ts';
import { Poller } from '../poller.ts';
import { Equipment } from './changers/equipment.ts';
import { readCommands } from './commands.ts';
import { ERROR_LAG_MS, lastRestart } from './console.ts';
import type { Host } from './host.ts';
import { History, HistoryChange, Metadata, ObjectList, QueryResult, RawStatus } from './messages.ts';
import { openRpc } from './rpc.ts';
import type { Tracker } from './tracker.ts';

/** Changes are pushed, so polling only has to notice a printer that hangs. */
const POLL_MS = 5000;
/** While a ready Klipper pushes nothing but readings, it is asked only this often. */
const QUIET_POLL_MS = 60_000;
const CLIENT = { client_name: 'PrintRaft', version: '1', type: 'desktop', url: 'about:blank' };

export async function optional<T>(http: HttpClient, path: string, schema: z.ZodType<T>): Promise<T | null> {
  return optionalJson(await http.request('GET', path), schema);
}

/** Resolves after the first report, with the driver's `status`. */
export async function watch(
  http: HttpClient,
  host: Host,
  tracker: Tracker,
  options: ConnectOptions,
): Promise<() => Promise<PrinterReport>> {
  const { secret, signal, readings, pollMs = POLL_MS } = options;
  const poller = new Poller({ ...options, pollMs, onReport }, read, maySkipPoll);
  let subscribed = false;
  /** Counts the notifications that end the subscription. One may overtake the answer to a query. */
  let interruptions = 0;
  let last: PrinterReport | null = null;
  /** When the last read began, or -Infinity after an event, and when the last reading came. In monotonic ms. */
  let readAt = -Infinity;
  let readingAt = -Infinity;
  /** Whether the console has spoken since the last status. The next one tells whether the print has passed an error. */
  let hasSpoken = false;
  let doubtTimer: NodeJS.Timeout | undefined;
  signal.addEventListener('abort', () => clearTimeout(doubtTimer), { once: true });

  function onReport(report: PrinterReport) {
    // A cancel macro may switch the printer off. The reason for the failure goes first, because `off` has no faults.
    const fault = report.state === 'off' && report.outcome === 'failed' ? tracker.printFault : null;
    if (fault && last?.outcome !== 'failed') options.onReport({ ...report, state: 'busy', faults: [fault] });
    last = report;
    options.onReport(report);
  }

  /** Reports an ending with what is known, because Klipper is about to forget it. */
  function release() {
    if (!tracker.isHolding || last === null) return;
    tracker.explain({ lines: [], toLocal: () => 0 });
    poller.publish(tracker.report());
  }

  function update(changes: RawStatus) {
    if ((changes.print_stats?.state ?? tracker.printState) !== tracker.printState) release();
    tracker.update(changes);
    clearTimeout(doubtTimer);
    if (tracker.doubtMs > 0 && !signal.aborted) doubtTimer = setTimeout(changed, tracker.doubtMs + 20);
  }

  function changed() {
    if (last === null) return;
    if (!tracker.isHolding) poller.publish(tracker.report());
    if (tracker.needsConsole) poller.refresh();
  }

  function maySkipPoll() {
    const now = performance.now();
    return (
      now - readingAt < pollMs && now - readAt < QUIET_POLL_MS && tracker.isReady && host.supply !== 'off'
    );
  }

  function reportReadings() {
    update({});
    changed();
  }

  /** The tracker must see the readings before an event first, since the event may reset them. */
  function beginEvent() {
    readings?.flush();
    readAt = -Infinity;
  }

  function onStatus(param: unknown): void {
    if (readings && subscribed && !hasSpoken && tracker.mergeReading(param)) {
      readingAt = performance.now();
      readings.defer(reportReadings);
      return;
    }
    beginEvent();
    const changes = RawStatus.safeParse(param).data;
    if (changes === undefined) return options.onLost(new DriverError('badResponse'));
    hasSpoken = false;
    if (subscribed) update(changes);
    changed();
  }

  const call = await openRpc(http.url('/websocket'), options, (method, param) => {
    if (method === 'notify_proc_stat_update') return;
    if (method === 'notify_status_update') return onStatus(param);
    beginEvent();
    switch (method) {
      case 'notify_gcode_response':
        hasSpoken = true;
        if (typeof param === 'string') tracker.hear(param);
        break;
      case 'notify_history_changed':
        tracker.job = HistoryChange.safeParse(param).data?.job ?? null;
        break;
      case 'notify_power_changed':
        host.notePower(param);
        break;
      case 'notify_filelist_changed':
        return host.noteFileChange();
      case 'notify_klippy_disconnected':
        subscribed = false;
        interruptions += 1;
        release();
        tracker.reset();
        break;
      case 'notify_klippy_ready':
      case 'notify_klippy_shutdown':
        // A restart of Klipper ends the subscription, although the socket stays open.
        subscribed = false;
        interruptions += 1;
        if (last !== null) poller.refresh();
        return;
      default:
        return;
    }
    changed();
  });

  /** Uses the socket, so that the answer is ordered with the pushed changes. Returns false if Klipper is away. */
  async function load(verb: 'query' | 'subscribe'): Promise<boolean> {
    if (verb === 'subscribe') {
      const objects = (await optional(http, '/printer/objects/list', ObjectList))?.objects ?? [];
      tracker.equip(await Equipment.find(http, objects));
      host.commands = await readCommands(http);
    }
    const { result, error } = await call(`printer.objects.${verb}`, { objects: tracker.fields });
    if (error) return false;
    const { status, eventtime } = QueryResult.safeParse(result).data ?? {};
    if (status === undefined) throw new DriverError('badResponse');
    if (last === null && eventtime) host.startedAt = performance.now() - eventtime * 1000;
    readings?.flush();
    update(status);
    return true;
  }

  async function newestJob() {
    return (await optional(http, '/server/history/list?limit=1', History))?.jobs[0] ?? null;
  }

  async function read() {
    readAt = performance.now();
    for (let known = -1; known !== interruptions;) {
      const mayQuery = subscribed && known === -1;
      known = interruptions;
      subscribed = (mayQuery && (await load('query'))) || (await load('subscribe'));
    }
    if (!subscribed) tracker.reset();
    const { file, runId, outcome } = tracker.report();
    if (file !== null && runId === null) {
      const known = tracker.job;
      const job = await newestJob();
      if (tracker.job === known) tracker.job = job;
    }
    if (file !== null && outcome === null && tracker.estimate?.file !== file) {
      const metadata = await optional(http, `/server/files/metadata?filename=${encodePath(file)}`, Metadata);
      tracker.estimate = { file, seconds: metadata?.estimated_time ?? null };
    }
    await host.refresh(tracker.isReady, tracker.printState === 'printing');
    if (last === null || tracker.needsConsole) await readConsole();
    return tracker.report();
  }

  async function readConsole() {
    const { stoppedAt } = tracker;
    if (stoppedAt !== null) await sleep(Math.max(0, stoppedAt + ERROR_LAG_MS - performance.now()));
    const stored = await host.readConsole();
    if (last === null) {
      tracker.console.replay(stored.lines);
      // The console does not show that a print was cancelled.
      const end = tracker.console.question === null ? null : (await newestJob())?.end_time;
      if (end) tracker.console.outdatePrompt(stored.toLocal(end));
      host.startedAt = Math.max(host.startedAt, lastRestart(stored.lines));
    }
    // The console that was read says nothing about a stop that came meanwhile.
    if (tracker.stoppedAt === null || tracker.stoppedAt === stoppedAt) tracker.explain(stored);
    else await readConsole();
  }

  /** Waits out any doubt, so that a printer that has only just become busy is not reported as idle. */
  async function status() {
    const report = await poller.status();
    if (report.state !== 'idle' || tracker.doubtMs === 0) return report;
    await sleep(tracker.doubtMs + 20);
    return poller.status();
  }

  const { error } = await call('server.connection.identify', {
    ...CLIENT,
    ...(secret !== '' && { api_key: secret }),
  });
  if (/Unauthorized|API Key/i.test(error?.message ?? ''))
    throw new DriverError(secret === '' ? 'keyMissing' : 'wrongKey');
  await poller.status();
  return status;
}
