/** Carries out deeds in the world and in PrintRaft, undoes some, and compares the two after each command. */
import { PROFIT_GROUPINGS } from '#shared/contract/profit.ts';
import type { Refusal } from '#shared/domain/results.ts';
import { type Ledger, ledgerViolations, readLedger } from '#shared/domain/testing/ledger-invariants.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { addTo } from '#shared/lib/maps.ts';
import type { Random } from '../../../cluster/raft/testing/random.ts';
import { tidyShelves } from './bin.ts';
import { OPENED_AT, openShop } from './catalogue.ts';
import { checkReport, differences } from './checkers.ts';
import type { Action, Deed, Scene } from './deed.ts';
import { connectStore, sendCompleted } from './store.ts';
import type { World } from './world.ts';

/** Why PrintRaft may decline to undo something after other things have happened. */
const TOO_LATE: readonly Refusal['code'][] = [
  'changedSince',
  'notLatestShipment',
  'orderState',
  'lineShipped',
  'printing',
  'jobEnded',
  'notUndoable',
];

export class Business {
  readonly shop = new ShopFixture();
  readonly counts = new Map<string, number>();
  world: World;
  /** Epoch milliseconds. */
  now = OPENED_AT;
  /** The deeds that could still be taken back, oldest first. */
  readonly #reversible: Readonly<{ activity: string; deed: Deed }>[] = [];
  #ledger: Ledger;
  readonly #trace: ((line: string) => void) | undefined;

  constructor(random: Random, trace?: (line: string) => void) {
    this.world = openShop(this.shop, random);
    connectStore(this.shop);
    this.#ledger = readLedger(this.shop);
    this.#trace = trace;
  }

  /** @returns whether anything happened */
  act(action: Action, random: Random, step: number): boolean {
    const scene = this.#scene(random, step);
    const deed = action(scene);
    return deed !== null && this.#carryOut(deed, scene);
  }

  /** Somebody records what never happened, and undoes it at once. They may then find that it did happen, and redo it. */
  actByMistake(action: Action, random: Random, step: number): void {
    const real = this.world;
    const imagined = structuredClone(real);
    const scene = { ...this.#scene(random, step), world: imagined };
    const deed = action(scene);
    if (deed === null) return;
    const parcels = () => imagined.orders.flatMap((order) => order.parcels).length;
    const activities = this.shop.archive.activity.length;
    this.world = imagined;
    const before = parcels();
    const hasHappened = this.#carryOut(deed, scene, false);
    // No undo fetches back a parcel that left because its last part had arrived.
    const hasSentOthers = parcels() > before + Number(deed.reverse !== undefined && deed.kind === 'move');
    if (!hasHappened || deed.isFinal || hasSentOthers || this.shop.archive.activity.length === activities)
      return;
    for (const [world, event] of [[real, 'undone at once'] as const, [imagined, 'redone'] as const].slice(
      0,
      random.pick([1, 1, 2]),
    )) {
      const undo: Deed = {
        events: [event],
        command: { type: 'activity.undo', id: String(this.shop.archive.activity.length) },
        kind: 'correction',
        // The end of a print cannot be undone once its job has been cancelled.
        mayBeRefused: ['jobEnded'],
        happen: () => (this.world = world),
      };
      if (!this.#carryOut(undo, scene)) return;
    }
  }

  /** Takes back one of the last deeds, whatever has happened since. */
  readonly undoEarlier: Action = ({ world, random }) => {
    const [undone] = this.#reversible.splice(-random.between(1, 8), 1);
    if (undone === undefined || undone.deed.isFinal || undone.deed.isReversible?.(world) === false)
      return null;
    return {
      events: [`undone later: ${undone.deed.command.type}`],
      command: { type: 'activity.undo', id: undone.activity },
      kind: 'correction',
      mayBeRefused: TOO_LATE,
      happen: () => undone.deed.reverse?.(world),
    };
  };

  /** @throws Error if the profit report differs from the world's account */
  readReport(random: Random): void {
    const wrong = [...checkReport(this.world, this.shop, this.now, random.pick(PROFIT_GROUPINGS))];
    if (wrong.length > 0) throw new Error(wrong.join('; '));
    addTo(this.counts, 'report read', 1);
  }

  #scene(random: Random, step: number): Scene {
    return { world: this.world, shop: this.shop, random, now: this.now, step };
  }

  #carryOut(deed: Deed, scene: Scene, isRemembered = true): boolean {
    const { shop } = this;
    const { command, events, happen } = deed;
    shop.do(...(deed.preparation ?? []));
    // The fixture's clock moves on by a millisecond for each command.
    const answer = shop.advance(this.now - shop.now - 1).try(command);
    const activity = String(shop.archive.activity.length);
    this.#trace?.(
      `${scene.step} ${events.join(', ')}: ${answer.ok ? `#${activity} ${answer.id}` : answer.refusal.code} ${JSON.stringify(command)}`,
    );
    if (!answer.ok && !deed.mayBeRefused?.includes(answer.refusal.code))
      throw new Error(`needless refusal: ${events.join(', ')}: ${JSON.stringify(answer.refusal)}`);
    if (answer.ok && !happen) throw new Error(`not ${events.join(', ')}`);
    if (answer.ok) happen?.(answer.id);
    if (answer.ok === Boolean(happen)) for (const event of events) addTo(this.counts, event, 1);
    if (answer.ok && deed.reverse && isRemembered) this.#reversible.push({ activity, deed });
    tidyShelves(this.world);
    if (sendCompleted(this.world, shop)) addTo(this.counts, 'sent for the store', 1);
    this.#check(deed);
    return answer.ok;
  }

  /** @throws Error with everything that is wrong */
  #check({ kind = 'event' }: Deed): void {
    const { world, shop, now } = this;
    const ledger = readLedger(shop);
    const wrong = [
      ...differences(world, shop, ledger),
      ...ledgerViolations(shop, { before: this.#ledger, at: now, kind }, ledger),
    ];
    if (wrong.length > 0) throw new Error(wrong.join('; '));
    this.#ledger = ledger;
  }
}
