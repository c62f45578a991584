/** What a connected printer can be told to do. Buttons, REST routes and CLI commands all come from this table. */
import type { z } from 'zod';
import type { ReportedState } from './printer-status.ts';

export type Control = Readonly<{
  /** For OpenAPI and the CLI's help. */
  summary: string;
  /** The states in which it is offered. */
  states: readonly ReportedState[];
  /**
   * It acts on the current print, and is sent only while that lasts, even if the printer is `busy`. Any other control
   * is sent only in `states`.
   */
  forPrint: boolean;
  /** In this state, it succeeds without a command. */
  leadsTo?: ReportedState;
  /** It succeeds only once the printer has left `states`. */
  changesState?: true;
  /** The UI asks first. That dialog is also where a person enters the parameters. */
  confirm: boolean;
  /** By name, which must not be `action`, `file`, `printer` or `operator`. */
  params?: Readonly<Record<string, z.ZodType<number, number>>>;
}>;

/** A key is also the last segment of the route and the name of the CLI command. Buttons appear in this order. */
const TABLE = {
  // Pausing is harmless and may be urgent.
  pause: {
    summary: 'Pause the current print.',
    states: ['printing'],
    forPrint: true,
    leadsTo: 'paused',
    changesState: true,
    confirm: false,
  },
  resume: {
    summary: 'Resume a paused print.',
    states: ['paused'],
    forPrint: true,
    leadsTo: 'printing',
    changesState: true,
    confirm: true,
  },
  cancel: {
    summary: 'Cancel the current print, or its upload.',
    states: ['printing', 'paused'],
    forPrint: true,
    changesState: true,
    confirm: true,
  },
} as const satisfies Record<string, Control & ({ confirm: true } | { params?: never })>;

type Table = typeof TABLE;
export type ControlAction = keyof Table;
export const CONTROLS: Readonly<Record<ControlAction, Control>> = TABLE;

/** Is `unknown` for a control without parameters. */
export type ControlParams<A extends ControlAction> = Table[A] extends { params: infer P }
  ? { [Name in keyof P]: z.output<P[Name]> }
  : unknown;

export type ConfirmedControl = {
  [A in ControlAction]: Table[A]['confirm'] extends true ? A : never;
}[ControlAction];
