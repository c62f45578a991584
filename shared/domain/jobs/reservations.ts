/**
 * Filament reservations. A job with an assigned spool reserves on that spool. Any other job creates a demand
 * for its material, in one colour or any. Demands are nested (a colour is a subset of its material), so all
 * can be met if and only if each of these sets of spools holds what is demanded of it (Hall's condition for
 * laminar families). Checking this before each new reservation ensures that no gram is reserved twice.
 */
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { colourKey, freeOn } from '../spools/free-grams.ts';
import { lowerCase } from '../letter-case.ts';
import type { Demand, Filament, Job, Spool } from '../model.ts';
import { NO_PARAMS, refuse } from '../handler.ts';
import { type Id, sameText } from '../text.ts';

function demandedMg(demands: readonly Demand[], colour: string | null): number {
  const within = (demand: Demand) =>
    colour === null || (demand.colour !== null && sameText(demand.colour, colour));
  return demands.filter(within).reduce((sum, { reservedMg }) => sum + reservedMg, 0);
}

function demandsFor(draft: Draft, material: string): readonly Demand[] {
  return [...draft.all('demands')].filter((demand) => demand.material === material);
}

/** The amount of a material that can still be reserved, in one colour or (null) any. */
export function availableOf(draft: Draft, material: string, colour: string | null): number {
  const demands = demandsFor(draft, material);
  const anyColourMg = draft.free.of(material, null) - demandedMg(demands, null);
  return colour === null
    ? anyColourMg
    : Math.min(anyColourMg, draft.free.of(material, colour) - demandedMg(demands, colour));
}

/** Whether there is a demand for this filament's specific colour. */
export function hasColourDemand(draft: Draft, { material, colour }: Filament): boolean {
  return demandsFor(draft, material).some(
    (demand) => demand.colour !== null && sameText(demand.colour, colour),
  );
}

/** The amount that can still be reserved on a spool. */
export function availableOn(draft: Draft, spool: Spool, { material, colour }: Filament): number {
  const free = freeOn(spool);
  if (demandsFor(draft, material).length === 0) return free;
  return Math.min(free, availableOf(draft, material, colour));
}

export const waitingCopies = ({ copies, done, running }: Job) => copies - done - running;
/** The amount reserved for a job's waiting copies. */
export const reservationMg = (job: Job) => waitingCopies(job) * job.weightMg;

/**
 * Whether no other reservation competes for the job's filament, so that a shortage would affect only this
 * job.
 */
export function isUncontended(draft: Draft, job: Job): boolean {
  const spool = job.spool === null ? undefined : draft.get('spools', job.spool);
  const material = spool === undefined ? job.material : draft.get('filaments', spool.filament)?.material;
  return (spool?.reservedMg ?? 0) === 0 && demandsFor(draft, material ?? '').length === 0;
}

/** Changes a job's reservation on its spool or material by `mg`, without checking availability. */
export function adjustReservation(draft: Draft, job: Job, mg: number): void {
  if (mg === 0) return;
  if (job.spool !== null) {
    const spool = draft.get('spools', job.spool);
    if (spool !== undefined) draft.put('spools', { ...spool, reservedMg: spool.reservedMg + mg });
    return;
  }
  const { material, colour } = job;
  if (material === null) return;
  const id = colourKey(material, colour);
  const reservedMg = (draft.get('demands', id)?.reservedMg ?? 0) + mg;
  if (reservedMg === 0) draft.remove('demands', id);
  // Normalise the colour so that the stored demand does not depend on which job came first.
  else draft.put('demands', { id, material, colour: colour && lowerCase(colour), reservedMg });
}

/** Changes a running print's reservation on a spool by `mg`. */
export function reserveForPrint(draft: Draft, id: Id, mg: number): void {
  const spool = draft.get('spools', id);
  if (spool === undefined) return;
  const { reservedMg, printingMg } = spool;
  draft.put('spools', { ...spool, reservedMg: reservedMg + mg, printingMg: printingMg + mg });
}

/** Whether two jobs reserve from the same spool, or the same material and colour. */
export const isSameSource = (a: Job, b: Job): boolean =>
  a.spool === b.spool && (a.spool !== null || (a.material === b.material && a.colour === b.colour));

/** Reserves `mg` more for a job. Returns a refusal if that is not available, otherwise null. */
export function tryReserve(draft: Draft, job: Job, mg: number): CommandResult | null {
  const refusal =
    job.spool === null ? checkMaterialAvailable(draft, job, mg) : checkSpoolAvailable(draft, job.spool, mg);
  if (refusal === null) adjustReservation(draft, job, mg);
  return refusal;
}

function checkMaterialAvailable(
  draft: Draft,
  { material, colour }: Job,
  requiredMg: number,
): CommandResult | null {
  if (material === null) return refuse({ code: 'noMaterial', params: NO_PARAMS });
  const availableMg = availableOf(draft, material, colour);
  if (requiredMg <= availableMg) return null;
  return refuse({
    code: 'insufficientStock',
    params: { material, colour: colour ?? '', availableMg, requiredMg },
  });
}

/** Returns a refusal if the amount cannot be reserved on the spool, otherwise null. */
export function checkSpoolAvailable(draft: Draft, id: Id, requiredMg: number): CommandResult | null {
  const spool = draft.get('spools', id);
  const filament = spool && draft.get('filaments', spool.filament);
  if (spool === undefined || filament === undefined)
    return refuse({ code: 'notFound', params: { kind: 'spool', id } });
  const availableMg = availableOn(draft, spool, filament);
  return requiredMg <= availableMg ? null : insufficient(id, availableMg, requiredMg);
}

export function insufficient(spool: Id, availableMg: number, requiredMg: number): CommandResult {
  return refuse({ code: 'insufficientFilament', params: { spool, availableMg, requiredMg } });
}

export const reserveWaiting = (draft: Draft, job: Job) => adjustReservation(draft, job, reservationMg(job));
export const releaseWaiting = (draft: Draft, job: Job) => adjustReservation(draft, job, -reservationMg(job));
