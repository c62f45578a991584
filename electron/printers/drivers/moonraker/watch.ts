/**
 * Keeps a `Tracker` up to date from Moonraker's WebSocket, and passes on its reports. Events are pushed. The figures are
 * polled, because Klipper would push them four times a second, and waking up for each message is most of the cost.
 */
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
import {
  History,
  HistoryChange,
  Metadata,
  ObjectList,
  QueryResult,
  RawStatus,
  withoutFigures,
} from './messages.ts';
import { openRpc } from './rpc.ts';
import type { Tracker } from './tracker.ts';

/** While the next figures matter, they are asked for after this time, which is before Klipper's next tick. */
const SOON_MS = 100;
/** A printer that is off or not ready costs several requests, so it gets only one poll in so many. */
const POLLS_WHILE_DOWN = 3;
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
  const { secret, signal } = options;
  const poller = new Poller({ ...options, onReport }, read, maySkipPoll);
  let subscribed = false;
  /** Counts the notifications that end the subscription. One may overtake the answer to a query. */
  let interruptions = 0;
  let last: PrinterReport | null = null;
  let pollsWhileDown = 0;
  let soon: NodeJS.Timeout | undefined;
  signal.addEventListener('abort', () => clearTimeout(soon), { once: true });

  function onReport(report: PrinterReport) {
    // A cancel macro may switch the printer off. The reason for the failure goes first, because `off` has no faults.
    const fault = report.state === 'off' && report.outcome === 'failed' ? tracker.printFault : null;
    if (fault && last?.outcome !== 'failed') options.onReport({ ...report, state: 'busy', faults: [fault] });
    last = report;
    options.onReport(report);
  }

  /** Reports an ending with what is known, because Klipper is about to forget it. */
  function release() {
    if (!(tracker.isHolding || tracker.awaitsCount) || last === null) return;
    tracker.explain({ lines: [], toLocal: () => 0 });
    poller.publish(tracker.report());
  }

  function releaseBefore(changes: RawStatus) {
    const state = changes.print_stats?.state ?? tracker.printState;
    if (tracker.isHolding && state !== tracker.printState) release();
  }

  function readSoon() {
    if (!signal.aborted) soon ??= setTimeout(() => poller.refresh(), SOON_MS);
  }

  function changed() {
    if (last === null) return;
    if (!tracker.isHolding && !tracker.awaitsCount) poller.publish(tracker.report());
    if (tracker.needsConsole) poller.refresh();
    else if (tracker.needsFigures) readSoon();
  }

  function maySkipPoll() {
    return (!tracker.isReady || host.supply === 'off') && ++pollsWhileDown % POLLS_WHILE_DOWN !== 0;
  }

  function onStatus(param: unknown): void {
    const changes = RawStatus.safeParse(param).data;
    if (changes === undefined) return options.onLost(new DriverError('badResponse'));
    if (!subscribed) return;
    releaseBefore(changes);
    tracker.push(changes);
    changed();
    readSoon();
  }

  const call = await openRpc(http.url('/websocket'), options, (method, param) => {
    switch (method) {
      case 'notify_status_update':
        return onStatus(param);
      case 'notify_gcode_response':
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
      case 'notify_klippy_shutdown':
        if (last !== null) poller.refresh();
        return;
      case 'notify_klippy_ready':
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

  /** A subscription is never replaced, since Moonraker would push nothing meanwhile. Returns false if Klipper is away. */
  async function subscribe(): Promise<boolean> {
    const objects = (await optional(http, '/printer/objects/list', ObjectList))?.objects ?? [];
    tracker.equip(await Equipment.find(http, objects));
    host.commands = await readCommands(http);
    const { error } = await call('printer.objects.subscribe', { objects: withoutFigures(tracker.fields) });
    return !error && query();
  }

  /**
   * Uses the socket, so that the answer is ordered with the pushed changes. It asks for more than the figures, because
   * Klipper answers before it pushes: a cancelled print's position of 0 would come while it still seemed to run.
   */
  async function query(): Promise<boolean> {
    const { result, error } = await call('printer.objects.query', { objects: tracker.fields });
    clearTimeout(soon);
    soon = undefined;
    if (error) return false;
    const { status, eventtime } = QueryResult.safeParse(result).data ?? {};
    if (status === undefined) throw new DriverError('badResponse');
    if (last === null && eventtime) host.startedAt = performance.now() - eventtime * 1000;
    releaseBefore(status);
    tracker.update(status);
    if (tracker.needsFigures) readSoon();
    return true;
  }

  async function newestJob() {
    return (await optional(http, '/server/history/list?limit=1', History))?.jobs[0] ?? null;
  }

  async function read() {
    for (let known = -1; known !== interruptions;) {
      const mayQuery = subscribed && known === -1;
      known = interruptions;
      subscribed = (mayQuery && (await query())) || (await subscribe());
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
      tracker.estimate = {
        file,
        seconds: metadata?.estimated_time ?? null,
        endByte: metadata?.gcode_end_byte ?? null,
      };
    }
    await host.refresh(tracker.isReady, tracker.printState === 'printing');
    if (last === null || tracker.needsConsole) await readConsole();
    if (tracker.awaitsCount) await query();
    return tracker.report();
  }

  async function readConsole() {
    const { stoppedAt } = tracker;
    if (stoppedAt !== null) await sleep(Math.max(0, stoppedAt + ERROR_LAG_MS - performance.now()));
    if (tracker.hasOldFigures) await query();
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
