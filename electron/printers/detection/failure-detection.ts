/** Connects the watch loop and the alarms to a workstation's printers. The loop exists only while the shop has a detector. */
import type { ControlRequest, ControlResult } from '#shared/contract/printer-control.ts';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import { detectorOf, type DetectorSetting } from '#shared/domain/detector/schema.ts';
import type { Shop } from '#shared/domain/model.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { Outbox } from '../outbox/outbox.ts';
import type { Holders } from '../ownership/holders.ts';
import type { Pictures } from '../pictures.ts';
import { AlarmResponder, type ResponderPorts } from './alarm-responder.ts';
import { connectedDetector, type DetectorPorts } from './connected-detector.ts';
import { DetectorError, scorePicture } from './printguard.ts';
import { WatchLoop, type WatchPorts } from './watch-loop.ts';

type Ports = Omit<DetectorPorts, 'shop'> &
  Pick<ResponderPorts, 'submit'> &
  Readonly<{
    self: string;
    shop: () => Shop;
    statuses: ReadonlyMap<string, PrinterStatus>;
    control: (printer: string, request: ControlRequest) => Promise<ControlResult>;
    outbox: Pick<Outbox, 'addAlarm'>;
    log: Logger;
  }>;

export class FailureDetection {
  readonly #ports: Ports;
  readonly #loopPorts: WatchPorts;
  readonly #responder: AlarmResponder;
  #running: Readonly<{ setting: DetectorSetting; loop: WatchLoop }> | null = null;

  constructor(ports: Ports, holders: Holders, pictures: Pictures) {
    const { self, shop, statuses, outbox, log } = ports;
    const submit: Ports['submit'] = (command) =>
      ports.submit(command).catch((cause: unknown) => {
        // The print may end, or this workstation restart, before there is a majority again.
        if (command.type === 'print.alarm') {
          const { type: _type, ...alarm } = command;
          outbox.addAlarm({ ...alarm, startedAt: shop().prints.get(alarm.print)?.startedAt ?? 0 });
        }
        throw cause;
      });
    const isHeld = (id: string) => holders.connections.has(id) && holders.bestReading(id)?.[0] === self;
    this.#ports = ports;
    this.#loopPorts = {
      shop,
      submit,
      heldStatuses: () =>
        [...holders.connections.keys()].filter(isHeld).flatMap((id) => statuses.get(id) ?? []),
      capture: (...args) => pictures.sample(...args),
      isDark: (picture) => pictures.isDark(picture),
      keepPhoto: (...args) => pictures.keepAlarmPhoto(...args),
      score: async ({ bytes }, signal) => {
        const detector = await connectedDetector(ports);
        if (detector === null) throw new DetectorError('unreachable');
        return scorePicture(detector, bytes, signal);
      },
      publish: (id, watch) => holders.connections.get(id)?.showWatch(watch),
      onError: (err) => log.warn({ err }, 'Could not watch a print.'),
    };
    this.#responder = new AlarmResponder({
      ...this.#loopPorts,
      submit,
      isHeld,
      pause: async ({ printer, file, runId }) => {
        const result = await ports.control(printer, { action: 'pause', file, runId });
        if (!result.ok)
          log.warn({ printer, problem: result.problem }, 'Could not pause a print for its alarm.');
        return result.ok;
      },
    });
  }

  /** Call when the records have changed. It starts, replaces or ends the loop. */
  followSetting(): void {
    const shop = this.#ports.shop();
    // After a restore, the address may no longer be the shop's, so no picture goes there before an admin's review.
    const setting = settingsOf(shop).accessHeld ? null : detectorOf(shop);
    if (setting === (this.#running?.setting ?? null)) return;
    this.stop();
    if (setting !== null) this.#running = { setting, loop: new WatchLoop(this.#loopPorts) };
  }

  /** Call with the printers whose status or print has changed. */
  review(printers: Iterable<string>): void {
    for (const id of printers) {
      const status = this.#ports.statuses.get(id);
      if (status !== undefined) this.#responder.review(status);
    }
  }

  stop(): void {
    this.#running?.loop.stop();
    this.#running = null;
  }
}
