import type { CommandResult } from '../results.ts';
import { apply } from '../apply.ts';
import { type CommandInput, CommandSchema, InternalCommand, isInternalCommand } from '../commands.ts';
import { Tables } from '../state/tables.ts';
import { jobViews } from './records.ts';
import { viewJob } from '../jobs/figures.ts';
import { metaOf } from './meta.ts';
import type { Principal } from '../access/permissions.ts';

/** An in-memory shop with helpers for running commands and inspecting records in tests. */
export class ShopFixture extends Tables {
  #index = 0;
  #elapsedMs = 0;
  #principal: Principal | undefined;

  /** Sends the following commands as `principal`, or without one as the workstation. */
  as(principal?: Principal): this {
    this.#principal = principal;
    return this;
  }

  /** The time of the last command, or later if the clock has advanced. */
  get now(): number {
    return metaOf(this.#index).at + this.#elapsedMs;
  }

  /** Advances the clock. */
  advance(ms: number): this {
    this.#elapsedMs += ms;
    return this;
  }

  /** Runs a command and returns its result. */
  try(input: CommandInput | InternalCommand): CommandResult {
    const command = (isInternalCommand(input) ? InternalCommand : CommandSchema).parse(input);
    const meta = metaOf(++this.#index);
    const actor = { ...meta.actor, ...(this.#principal && { principal: this.#principal }) };
    const { answer, changes, appends } = apply(this, command, {
      ...meta,
      actor,
      at: meta.at + this.#elapsedMs,
    });
    this.commit(changes, appends);
    return answer;
  }

  /** Runs commands, throwing if one is refused. */
  do(...inputs: readonly (CommandInput | InternalCommand)[]): this {
    for (const input of inputs) {
      const answer = this.try(input);
      if (!answer.ok) throw new Error(`${input.type} was refused: ${JSON.stringify(answer.refusal)}`);
    }
    return this;
  }

  /** Runs a command and returns its refusal, or `'accepted'`. */
  refusal(input: CommandInput | InternalCommand): unknown {
    const answer = this.try(input);
    return answer.ok ? 'accepted' : answer.refusal;
  }

  spool(id: string) {
    return required(this.spools.get(id));
  }
  printer(id: string) {
    return required(this.printers.get(id));
  }
  job(id: string) {
    return viewJob(this, required(this.jobs.get(id) ?? this.archive.jobs.get(id)));
  }
  /** The live jobs, as the API shows them. */
  liveJobs() {
    return jobViews(this);
  }
  print(id: string) {
    return required(this.prints.get(id) ?? this.archive.prints.get(id));
  }
}

function required<T>(entity: T | undefined): T {
  if (entity === undefined) throw new Error('record not found');
  return entity;
}

/** Lets `V1_CLIENT` in. */
export const OPEN_V1: CommandInput = { type: 'settings.edit', v1Enabled: true };

export const printer = (id: string, overrides: object = {}): CommandInput => ({
  type: 'printer.create',
  id,
  maker: 'Prusa',
  model: 'MK4S',
  ...overrides,
});

/** A full 1 kg spool of black PLA. */
export const spool = (id: string, overrides: object = {}, product: object = {}): CommandInput => ({
  type: 'spool.create',
  id,
  filament: { product: { material: 'PLA', colour: 'Black', ...product } },
  totalMg: 1_000_000,
  remainingMg: 1_000_000,
  ...overrides,
});

/** A 100 g PLA job for any printer. */
export const job = (id: string, overrides: object = {}): CommandInput => ({
  type: 'job.create',
  id,
  file: `${id}.gcode`,
  weightMg: 100_000,
  material: 'PLA',
  ...overrides,
});
