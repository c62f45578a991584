/** The types that the simulation's actions share. */
import type { CommandInput, InternalCommand } from '#shared/domain/commands.ts';
import type { Refusal } from '#shared/domain/results.ts';
import type { LedgerStep } from '#shared/domain/testing/ledger-invariants.ts';
import type { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import type { Random } from '../../../cluster/raft/testing/random.ts';
import type { World } from './world.ts';

export type Scene = Readonly<{
  world: World;
  /** Actions read it only as a person reads the screen, to decide what to do. */
  shop: ShopFixture;
  random: Random;
  /** Epoch milliseconds. */
  now: number;
  /** Tells the files and orders of one step from all others. */
  step: number;
}>;

/** Something that happens in the world, and the command that tells PrintRaft. */
export type Deed = Readonly<{
  /** Counted in the run's statistics. */
  events: readonly string[];
  /** Commands that come first and change neither parts nor money, such as an upload. */
  preparation?: readonly (CommandInput | InternalCommand)[];
  command: CommandInput | InternalCommand;
  /** By default, an `event`. */
  kind?: LedgerStep['kind'];
  /** The refusals after which a person gives up. */
  mayBeRefused?: readonly Refusal['code'][];
  /** Changes the world once the command has been accepted. Without it, the command must be refused. */
  happen?: (id: string) => void;
  /** Takes the deed back, however much later. It finds everything by id, since the world may be a copy by then. */
  reverse?: (world: World) => void;
  /** Whether a person could still mean to take it back. By default, always. */
  isReversible?: (world: World) => boolean;
  /** Nobody can undo it, even at once. */
  isFinal?: boolean;
}>;

/** Returns null if there is nothing to do it to. */
export type Action = (scene: Scene) => Deed | null;

export const pickFrom = <T>(random: Random, items: readonly T[]): T | undefined =>
  items.length > 0 ? random.pick(items) : undefined;
