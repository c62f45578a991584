/** Real print loops, drivers and shop rules around one protocol simulator. Only the loops' clock is virtual. */
import { Readable } from 'node:stream';
import { expect, onTestFinished } from 'vitest';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import { file, fileId, fileRecord } from '#shared/domain/testing/files.ts';
import { printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import { type Driver, DriverError, type StartRequest } from '../drivers/driver.ts';
import { DRIVERS } from '../drivers/drivers.ts';
import { eventually } from '../drivers/testing/open-driver.ts';
import { startFaultyLink } from '../drivers/testing/faulty-link.ts';
import { Outbox } from '../outbox/outbox.ts';
import { PrintLoop } from '../print-loop/print-loop.ts';
import { startSimulatedPrinter } from '../simulator/simulated-printers.ts';
import { type Session, Supervisor, toProblem } from '../connection/supervisor.ts';
import { FILE_MM, MEMORY_LIBRARY } from './memory-driver.ts';

const CONTENT = Buffer.from(`M83\n${`;LAYER_CHANGE\nG1 X1 E${FILE_MM / 100}\n`.repeat(100)}`);
const LIBRARY = {
  ...MEMORY_LIBRARY,
  openContent: () => Promise.resolve({ file: fileRecord('part'), stream: Readable.from([CONTENT]) }),
};

type Workstation = { loop: PrintLoop; supervisor: Supervisor; session: Session | null };

/** The shop has printer `P`, spool `S` and job `J`, which uses 100 g. Workstation `a` is connected and owns the printer. */
export async function openFarm(kind: DriverKind) {
  const running = await startSimulatedPrinter(kind, { tickMs: 0 });
  onTestFinished(() => running.close());
  const link = await startFaultyLink(running.url);
  const shop = new ShopFixture().do(
    printer('P'),
    spool('S'),
    { ...file('part'), sizeBytes: CONTENT.length },
    { type: 'job.create', id: 'J', fileId: fileId('part') },
    connect('P', { kind, url: '127.0.0.1' }),
    { type: 'spool.move', id: 'S', printer: 'P', slot: 1 },
    { type: 'printer.clear', id: 'P' },
  );
  const workstations = new Map<string, Workstation>();
  const errors: unknown[] = [];
  let now = 0;

  function boot(self: string): void {
    const loop = new PrintLoop({
      self,
      printer: 'P',
      manifest: MANIFESTS[kind],
      library: LIBRARY,
      shop: () => shop,
      barrier: () => Promise.resolve(),
      submit: (command: InternalCommand) => Promise.resolve(shop.try(command)),
      outbox: new Outbox([], () => Promise.resolve()),
      now: () => now,
      shopTime: () => shop.now,
      onUpload: () => undefined,
      onError: (cause) => errors.push(cause),
    });
    const { connect: open } = DRIVERS.get(kind) ?? expect.unreachable();
    const target = { url: link.url, secret: running.secret, identity: null, fingerprint: null };
    const supervisor = new Supervisor(
      (options) => open({ ...target, ...options, loopbackOnly: true, pollMs: 10 }),
      {
        alive: () => undefined,
        report: (report) => loop.report(report),
        connected(session) {
          workstation.session = session;
          const { driver } = session;
          const start = driver.start.bind(driver);
          driver.start = (request) => farm.onStart(request, start);
          loop.connected(driver);
        },
        disconnected(cause) {
          workstation.session = null;
          loop.disconnected(toProblem(cause));
        },
      },
    );
    const workstation: Workstation = { loop, supervisor, session: null };
    workstations.set(self, workstation);
  }

  function kill(self: string): void {
    workstations.get(self)?.loop.stop();
    workstations.get(self)?.supervisor.stop();
    workstations.delete(self);
  }

  const farm = {
    shop,
    link,
    machine: running.printer,
    kill,
    /** Stands between a loop and its driver's `start`. */
    onStart: (request: StartRequest, start: Driver['start']) => start(request),
    get attempt() {
      return shop.prints.get(shop.printer('P').print)?.attempt ?? null;
    },
    /** Gives the printer to a new workstation, and waits until that has read it. */
    async handTo(owner: string) {
      const generation = shop.printer('P').connection?.generation ?? 0;
      shop.do({ type: 'printer.assign', assignments: [{ printer: 'P', generation, owner }] });
      boot(owner);
      await farm.until(
        () => shop.printer('P').connection?.shown !== null && workstations.get(owner)?.session,
      );
    },
    /** Breaks every connection, as a driver's time limit would, and mends the link. */
    reconnect() {
      for (const { session } of workstations.values()) session?.close(new DriverError('timeout'));
      link.fault = null;
    },
    skip(ms: number) {
      now += ms;
      shop.advance(ms);
    },
    /** Runs the loops until `isDone`. While all are connected, their clock advances by `stepMs` at a time. */
    async until(isDone: () => unknown, stepMs = 0) {
      const step = () => {
        const all = [...workstations.values()];
        if (all.every(({ session }) => session)) farm.skip(stepMs);
        for (const { loop, supervisor } of all) {
          supervisor.retry();
          supervisor.flush();
          loop.wake();
        }
        return isDone();
      };
      await eventually(step).toBeTruthy();
    },
  };
  onTestFinished(() => {
    [...workstations.keys()].forEach(kill);
    expect(errors).toEqual([]);
  });
  await farm.handTo('a');
  return farm;
}
