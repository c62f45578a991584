/** The workstation's planning, as its readers use it. A result is null if planning has failed. */
import type { NextSteps } from '#shared/attention/plan.ts';
import type { MissingPlates } from '#shared/contract/orders.ts';
import type { TimedEstimate, TimedForecast } from '#shared/dispatch/answers.ts';
import type { OrderChange } from '#shared/dispatch/order-estimate.ts';
import type { Principal } from '#shared/domain/access/permissions.ts';
import type { Id } from '#shared/domain/text.ts';

/** No two forecasts have the same `id`. */
export type SharedForecast = TimedForecast & Readonly<{ id: string }>;
export type SharedSteps = NextSteps & Readonly<{ id: string }>;

export type Forecasts = Readonly<{
  /** Includes every change that was applied before the call, and maybe later ones. */
  forecast: () => Promise<SharedForecast | null>;
  /** For a reader who sees only these jobs. It includes every change to them, and may lack the last 30 s of the others'. */
  forecastOf: (jobs: readonly Id[]) => Promise<SharedForecast | null>;
  /** Like `forecast` while the queue is short, and otherwise like `forecastOf`. */
  recent: (jobs: readonly Id[]) => Promise<SharedForecast | null>;
  /** Like `recent`, but while a long queue's forecast is renewed, it gives the last one at once. */
  lateness: () => Promise<SharedForecast | null>;
  /** Gives up on an answer after 2 s, and at once if the forecast under way has taken that long already. */
  ifPrompt: <T>(answer: Promise<T>) => Promise<T | null>;
  /** The last forecast that anybody asked for, if it is still kept. Computes nothing. */
  latest: () => SharedForecast | null;
  /** The simulation's first stage, and the stock that is low. As up to date as `forecast`, for which it never waits. */
  agenda: () => Promise<SharedSteps | null>;
  /** The plates that would make an open order finish sooner. Also null if there are none. */
  advice: (order: Id) => Promise<MissingPlates | null>;
  /** @param principal who would save the order */
  estimate: (change: OrderChange, principal: Principal) => Promise<TimedEstimate | null>;
}>;
