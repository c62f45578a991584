/**
 * Puts some machines on smart plugs, and plays the network and the people around them.
 * See docs/development/printing.md#smart-plugs.
 */
import type { InternalCommand } from '#shared/domain/commands.ts';
import { plateState } from '#shared/domain/machines/confirmation.ts';
import type { LiveState } from '#shared/domain/model.ts';
import { shutdownOf } from '#shared/domain/machines/power.ts';
import { clearPlate } from '#shared/domain/testing/connected.ts';
import { DriverError } from '../../../printers/drivers/driver.ts';
import type { PlugClient } from '../../../printers/power/plugs/plug.ts';
import { memoryPlugClient } from '../../../printers/power/testing/simulated-plug.ts';
import type { Floor } from './disturbances.ts';
import type { Machine } from './machine.ts';
import { type Request, vouch } from './operator.ts';
import { Outlet } from './outlet.ts';

/** Whether each one's host stays on. `prusa-1` is started by hand. */
const KEEPS_HOST: Readonly<Record<string, boolean>> = {
  tools: true,
  'prusa-0': false,
  'prusa-1': false,
  'bambu-1': false,
};

/** As named in a run's counts. */
export const POWER_EVENTS = ['power off', 'power on', 'printer.wake', 'delayed off'];

/** The step at which a request to switch off is about to be sent. */
export const BEFORE_OFF = 'before off';

/** On the timeline. A delayed request arrives within half of the time that PrintRaft allows for. */
const LATENCY_MS = 10;
const DELAYS_MS = [1_000, 3_000, 6_000];
/** A plug that gets another address is off the network for longer than a request may wait to be sent. */
const RECONNECT_MS = 1_500;
/** On the printer's clock. */
const BREAK_MS = 170_000;

export function installPlugs(machines: readonly Machine[]): void {
  for (const machine of machines) {
    const keepsHost = KEEPS_HOST[machine.id];
    if (keepsHost !== undefined) machine.outlet = new Outlet(machine, keepsHost);
  }
}

export function setUpPlug({ id, outlet }: Machine): InternalCommand[] {
  const autoOff = { idleMinutes: 1, belowC: 50 };
  const plug = { kind: 'shelly', url: `http://${id}`, channel: '1', identity: id, autoOff } as const;
  return outlet ? [{ type: 'printer.setPlug', id, plug }] : [];
}

type Wire = Floor &
  Readonly<{
    /** Resolves when the process next runs. */
    awake: () => Promise<void>;
    isCutOff: () => boolean;
    onStep: (step: string) => void;
    onViolation: (cause: unknown) => void;
  }>;

/** One workstation's client for the plug of `record`. */
export function plugClient(record: Machine, wire: Wire): PlugClient {
  const { timeline, random, machines, count, awake } = wire;
  const find = () => machines.find(({ outlet }) => outlet?.address === record.id);
  let turnsOn = false;
  async function reach(request: 'read' | 'set') {
    if (request === 'set' && !turnsOn) wire.onStep(BEFORE_OFF);
    await timeline.sleep(LATENCY_MS);
    await awake();
    const machine = find();
    if (!machine?.outlet || wire.isCutOff() || random.chance(0.01)) throw new DriverError('plugUnreachable');
    if (machine === record && machine.outlet.cycledAt >= machine.printer.now - 4_000)
      machine.observedAt = machine.printer.now;
    return machine.outlet.plug;
  }
  async function deliver(arrive: () => void) {
    const machine = find();
    const on = turnsOn;
    const sentAt = record.printer.now;
    const perform = () => {
      try {
        if (!on && machine?.outlet?.judgeCut(sentAt)) count('unknowable: power cut');
      } catch (cause) {
        wire.onViolation(cause);
      }
      if (machine !== record)
        wire.onViolation(new Error(`wrong plug: ${machine?.id} was switched for ${record.id}`));
      count(on ? 'power on' : 'power off', record.id);
      arrive();
    };
    // The operator comes back at the worst moment.
    if (!on && record.outlet) record.outlet.awayUntil = -Infinity;
    const isDelayed = !on && random.chance(0.35);
    if (isDelayed) count('delayed off', record.id);
    timeline.after(isDelayed ? random.pick(DELAYS_MS) : LATENCY_MS, perform);
    await timeline.sleep(isDelayed ? 400 : 2 * LATENCY_MS);
    await awake();
    if (isDelayed || random.chance(0.05)) throw new DriverError('plugUnreachable');
  }
  const client = memoryPlugClient(record.id, reach, deliver);
  return {
    read: () => client.read(),
    set(channel, on, maySend) {
      turnsOn = on;
      return client.set(channel, on, maySend);
    },
  };
}

/**
 * Call at each step.
 * @param shops the records of every workstation that is running
 * @param setPower asks the printer's owner, as a person would
 */
export function usePlug(
  machine: Machine,
  floor: Floor,
  shops: readonly LiveState[],
  { isCalm, ms, setPower }: Readonly<{ isCalm: boolean; ms: number; setPower: (on: boolean) => void }>,
): void {
  const { id, outlet, printer } = machine;
  const { random, count } = floor;
  if (outlet === null) return;
  outlet.advance(ms, random);
  const records = shops.flatMap(({ printers }) => printers.get(id) ?? []);
  if (!outlet.relay.on || records.some((record) => shutdownOf(record) !== null))
    outlet.cycledAt = printer.now;
  if (isCalm) outlet.awayUntil = -Infinity;
  else if (printer.now > outlet.awayUntil && outlet.relay.on && random.chance(0.03))
    outlet.awayUntil = printer.now + BREAK_MS;
  if (!outlet.relay.on && random.chance(isCalm ? 0.2 : 0.005)) {
    count('plug button', id);
    outlet.relay.set(true);
  }
  if (isCalm) return;
  if (random.chance(0.01)) setPower(!outlet.relay.on);
  if (random.chance(0.002)) swapAddresses(machine, floor);
}

function swapAddresses(machine: Machine, { machines, random, timeline, count }: Floor): void {
  const others = machines.filter((neighbour) => neighbour !== machine && neighbour.outlet !== null);
  if (others.length === 0) return;
  const other = random.pick(others);
  const first = machine.outlet;
  const second = other.outlet;
  if (first?.address !== machine.id || second?.address !== other.id) return;
  count('swapped plugs', `${machine.id} ${other.id}`);
  const stages = [
    [null, null],
    [other.id, machine.id],
    [null, null],
    [machine.id, other.id],
  ] as const;
  [first.address, second.address] = stages[0];
  stages.forEach((stage, n) =>
    timeline.after(n * RECONNECT_MS, () => ([first.address, second.address] = stage)),
  );
}

/** Whether the machine's operator leaves it alone, or does no more than `requestWhileOff`. */
export const isLeftAlone = ({ outlet, printer }: Machine): boolean =>
  outlet !== null && (!outlet.relay.on || printer.now < outlet.awayUntil);

/** Sooner or later, they clear the plate of a printer that is off. */
export function requestWhileOff(machine: Machine, shop: LiveState, { random }: Floor): Request | null {
  const record = shop.printers.get(machine.id);
  if (machine.outlet?.relay.on !== false || !record?.autoDispatch || !random.chance(0.15)) return null;
  if (plateState(record) === 'free') return null;
  machine.parts = [];
  return vouch(machine, { ...clearPlate(shop, machine.id), resume: true });
}
