/** A person who keeps one printer busy. They see the machine as it is, and records that may be out of date. */
import type { CommandInput, InternalCommand } from '#shared/domain/commands.ts';
import { isHeldByFailures } from '#shared/domain/preflight/automatic.ts';
import { isAutomatic, plateState } from '#shared/domain/machines/confirmation.ts';
import type { LiveState, Printer } from '#shared/domain/model.ts';
import { ShopFacts } from '#shared/domain/preflight/facts.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { type AttemptedPrint, hasLiveAttempt } from '#shared/domain/prints/schema.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { clearPlate, connect } from '#shared/domain/testing/connected.ts';
import { printer } from '#shared/domain/testing/shop-fixture.ts';
import { totalMm } from '../../../printers/simulator/program.ts';
import { MG_PER_MM, ORDERS, type Reel, SPOOL_MG } from './catalogue.ts';
import { type Floor, swapSpool } from './disturbances.ts';
import type { Machine } from './machine.ts';
import { descriptionIn } from './start-checker.ts';
import { fileOf } from './run-checker.ts';
import { takenMg } from './truth.ts';

/** A command, and what the person knows once it is answered. */
export type Request = Readonly<{
  command: CommandInput;
  onAnswer?: (isAccepted: boolean, activity?: string) => void;
}>;

const MISTYPED_MG = 9_000_000;

/** For each step in which a printer is at rest after a print. */
const weighChance = ({ isTidy }: Floor) => (isTidy ? 0.6 : 0.1);

/** `busy` also forgets plates, stops prints, changes spools and starts automatic printers by hand. `idle` starts nothing, and `away` does nothing. */
export type Mood = 'busy' | 'careful' | 'idle' | 'away';

/** Loads the machine, and creates its record. Its operator has yet to record the spools. */
export function setUp(
  machine: Machine,
  floor: Floor,
  autoDispatch: boolean,
): (CommandInput | InternalCommand)[] {
  const { id, kind, model, changer } = machine.build;
  for (const slot of machine.slots)
    swapSpool(
      machine,
      floor,
      slot,
      changer === 'ams' && slot < 3 ? 'tagged spool' : 'described spool',
      false,
    );
  const maker = { P1S: 'Bambu Lab', MK4S: 'Prusa' }[model] ?? 'Voron';
  const details = { maker, model, autoDispatch, slots: machine.slots.length, nozzlesUm: [400] };
  return [printer(id, { ...details, ...machine.ejector.settings }), connect(id, { kind })];
}

export function nextRequest(machine: Machine, shop: LiveState, floor: Floor, mood: Mood): Request | null {
  const { id } = machine;
  const { random } = floor;
  const record = shop.printers.get(id);
  if (!record?.connection?.identified || !machine.printer.powered) return null;
  const print = shop.prints.get(record.print);
  const mistake = mood !== 'busy' || random.chance(0.02) ? machine.mistakes.pop() : undefined;
  if (mistake !== undefined) return { command: { type: 'activity.undo', id: mistake } };
  // The other steps come first at times, and the shop must then wait.
  const asked = random.chance(0.4) ? answerScreen(machine, record, shop, floor) : null;
  if (asked !== null) return asked;
  if (mood === 'busy' && random.chance(0.01)) return keepBooks(machine, shop, floor);
  const isAtRest = record.state === 'plate' && print === undefined && machine.printer.active === null;
  const loaded =
    mood === 'busy' &&
    isAtRest &&
    random.chance(weighChance(floor)) &&
    machine.reelIn(random.pick(machine.slots));
  if (loaded) return weigh(machine, loaded, floor);
  if (hasLiveAttempt(print)) {
    if (print.attempt.state === 'unknown')
      return random.chance(0.3) ? settle(machine, print, mood, random.chance(0.5)) : null;
    const stop = { type: 'job.stop', id: print.job, print: print.id } as const;
    return mood === 'busy' && random.chance(0.005) ? { command: stop } : null;
  }
  if (mood === 'idle' || record.connection.external !== null || machine.printer.active !== null) return null;
  const orders = ORDERS.filter(({ design }) => design.model === machine.build.model);
  const held = orders.find((order) => shop.jobs.get(order.id)?.held);
  if (held) return { command: { type: 'job.hold', id: held.id, held: false } };
  const slot = random.pick(machine.slots);
  // Within the same second, the new spool would learn a tag that the records have yet to link to the old one.
  const isSwappable =
    !machine.isHot && !(machine.reelIn(slot)?.tag && record.loaded[slot - 1] !== machine.reelIn(slot)?.id);
  if (mood === 'busy' && machine.reelIn(slot) !== null && isSwappable && random.chance(0.04)) {
    swapSpool(machine, floor, slot, random.pick(['undescribed spool', 'unreported spool']), false);
    // Moving a spool that the records have in another slot would tell them that the two have changed places.
    const isListed = record.loaded.includes(machine.reelIn(slot)?.id ?? '');
    return recordSpool(machine, slot, isListed ? 'spool.link' : 'spool.move');
  }
  // Sooner or later, they notice a spool that nobody has recorded.
  if (machine.told.get(slot)?.reel !== machine.reelIn(slot) && random.chance(0.05))
    return recordSpool(machine, slot, 'spool.link');
  const resume = isHeldByFailures(record, settingsOf(shop));
  const isUnconfirmed = plateState(record) !== 'free' || record.connection.consent?.exceededBy !== undefined;
  const isAsked = isAutomatic(record) ? resume || isUnconfirmed : record.state === 'plate';
  if (isAsked && record.stackSize !== null && record.platesLeft === 0 && random.chance(0.7))
    return refill(machine);
  // Sometimes they forget the plate, and the shop must refuse.
  if (isAsked && (mood !== 'busy' || random.chance(0.9))) {
    machine.parts = [];
    return vouch(machine, { ...clearPlate(shop, id), resume });
  }
  if (isAutomatic(record) && !(mood === 'busy' && random.chance(0.1))) return null;
  const seemsToFit = orders.filter(
    ({ design, tools }) =>
      design.nozzleUm === machine.nozzleSettings[0] && tools.length <= machine.slots.length,
  );
  const first = machine.reelIn(1);
  const fits = seemsToFit.filter(
    ({ tools }) => tools[0]?.material === first?.material && tools[0]?.colourHex === first?.colourHex,
  );
  const order = random.pick(fits.length > 0 && random.chance(0.8) ? fits : seemsToFit);
  return vouch(machine, { type: 'job.start', id: order.id, printer: id });
}

/** They only dismiss a start that was withdrawn, whose item would otherwise stand in for the planner's reason. */
export function requestWhileHindered({ id }: Machine, shop: LiveState): Request | null {
  return shop.printers.get(id)?.connection?.failure ? { command: { type: 'printer.dismiss', id } } : null;
}

export const refill = ({ id, ejector }: Machine): Request => ({
  command: { type: 'printer.refill', id },
  onAnswer: () => ejector.refill(),
});

export function vouch(machine: Machine, command: CommandInput): Request {
  const before = machine.vouchedAt;
  machine.vouchedAt = Infinity;
  return {
    command,
    onAnswer: (isAccepted) => (machine.vouchedAt = isAccepted ? machine.printer.now : before),
  };
}

/** Deals truthfully with whatever the printer's card asks about. */
function answerScreen(machine: Machine, record: Printer, shop: LiveState, floor: Floor): Request | null {
  const { id, build } = machine;
  const isInDoubt = record.connection?.identityInDoubt === true;
  // A clone with another name is shown as another printer.
  if (machine.address !== id && (isInDoubt || build.hostName) && floor.random.chance(0.3))
    for (const moved of floor.machines)
      if (moved === machine || moved.id === build.clone) moved.address = moved.id;
  if (machine.address !== id) return null;
  if (isInDoubt) return { command: { type: 'printer.recognise', id } };
  if (record.fault !== null && !machine.printer.halted && floor.random.chance(0.4)) {
    machine.fault = null;
    return { command: { type: 'printer.release', id } };
  }
  const unsettled = new ShopFacts(shop).about(record).slots.find(({ slot, tray, linked, inDoubt }) => {
    const isShown = [tray?.material, tray?.colourHex, tray?.tag].join() === descriptionIn(machine, slot);
    return (inDoubt || !linked) && isShown && tray?.loaded !== false && machine.reelIn(slot) !== null;
  });
  return unsettled ? recordSpool(machine, unsettled.slot, 'spool.link') : null;
}

function recordSpool(machine: Machine, slot: number, type: 'spool.link' | 'spool.move'): Request | null {
  const reel = machine.reelIn(slot);
  const tray = machine.tray(slot);
  if (reel === null) return null;
  machine.printedFrom.clear();
  machine.activeReel = reel;
  if (tray?.material !== reel.material || tray.colourHex !== reel.colourHex)
    machine.overruled.set(slot, descriptionIn(machine, slot));
  const place = { id: reel.id, printer: machine.id, slot };
  return {
    command: type === 'spool.link' ? { type, ...place } : { type, ...place, replace: true },
    onAnswer: (isAccepted) => isAccepted && machine.told.set(slot, { reel, at: machine.printer.now }),
  };
}

function settle(
  machine: Machine,
  { id: print, job: id, attempt, materials: plan }: AttemptedPrint,
  mood: Mood,
  weighsParts: boolean,
): Request | null {
  const run = machine.commandedRun(attempt.fileName);
  // The question says to do this first.
  if (run === undefined && attempt.reason?.fileRemains) machine.printer.remove(attempt.fileName);
  // While the file could not be deleted, a late start remains possible. This person waits until the faults are over.
  if (run === undefined)
    return mood !== 'careful' &&
      attempt.reason?.code === 'unreachable' &&
      machine.printer.files.has(attempt.fileName)
      ? null
      : { command: { type: 'job.requeue', id, print } };
  if (run.endedAt === null) return null;
  if (run.state === 'done') return { command: { type: 'job.finish', id, print } };
  const materials = plan.map(({ tool }) => ({
    tool,
    usedMg: Math.round(MG_PER_MM * totalMm(run.usage.filter((figure) => figure.tool === tool))),
  }));
  // The form has no place for a second spool.
  const isStated =
    weighsParts &&
    run.usage.every((figure) => plan.some(({ tool, slot }) => tool === figure.tool && slot === figure.slot));
  return { command: { type: 'job.fail', id, print, retry: true, ...(isStated && { materials }) } };
}

/** Weighs a spool. Now and then they mistype its weight, and undo that some time later. */
function weigh(machine: Machine, { id }: Reel, floor: Floor): Request {
  const { random, machines, truth } = floor;
  const leftMg = () =>
    SPOOL_MG -
    takenMg(
      machines.flatMap(({ printer }) => printer.history),
      id,
    );
  const foundMg = leftMg();
  const isMistyped = !random.chance(1 - 0.02 / weighChance(floor));
  return {
    command: { type: 'spool.weigh', id, remainingMg: Math.round(foundMg) - (isMistyped ? MISTYPED_MG : 0) },
    onAnswer: (_, activity) => {
      // The spool has fed more before its weight was entered.
      if (foundMg - leftMg() > 1) truth.misrecord(id, foundMg);
      if (isMistyped && activity !== undefined) machine.mistakes.push(activity);
    },
  };
}

/** Answers the question about one of the printer's prints, or weighs a spool. */
function keepBooks(machine: Machine, shop: LiveState, floor: Floor): Request | null {
  const { random, shelf } = floor;
  if (random.chance(0.3)) {
    const [reel] = shelf.splice(random.int(shelf.length), 1);
    if (reel === undefined) return null;
    const { command, onAnswer } = weigh(machine, reel, floor);
    return { command, onAnswer: (...answer) => [shelf.push(reel), onAnswer?.(...answer)] };
  }
  const print = [...shop.prints.values()].findLast(
    (candidate) => candidate.printer === machine.id && usageQuestions(candidate).length > 0,
  );
  const [run, reprint] = machine.printer.history.filter(({ file }) => print && file.name === fileOf(print));
  if (print === undefined || typeof run?.endedAt !== 'number' || reprint !== undefined) return null;
  const usage = run.usage.map(({ tool, spool, mm }) => ({
    figure: null,
    tool,
    spool: (spool as Reel).id,
    usedMg: Math.round(mm * MG_PER_MM),
  }));
  return {
    command: { type: 'print.correct', id: print.id, reviewed: true, ...(random.chance(0.7) && { usage }) },
  };
}
