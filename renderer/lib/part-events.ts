/** Reads from an activity what happened to a part's plates. */
import { subjectOf } from '#shared/domain/activity/orders.ts';
import type { Activity } from '#shared/domain/model.ts';
import { isSamePlate, type Part } from '#shared/domain/parts/schema.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct } from '#shared/lib/arrays.ts';

/** The most telling first: a revision is merged before it replaces a plate. */
const KINDS = ['replaced', 'added', 'merged', 'quantity'] as const;
export type PartEvent = Readonly<{ kind: (typeof KINDS)[number]; name: string; quantity?: number }>;

const currentPlates = (fields: Partial<Part> | null = null) =>
  fields?.plates?.filter(({ replacedBy }) => replacedBy === null) ?? [];

function eventOf(activity: Activity): PartEvent | undefined {
  const { action, note: name } = activity;
  if (action === 'part.merge') return { kind: 'merged', name };
  const change = action === 'part.setPlate' ? subjectOf(activity, action) : undefined;
  const before = currentPlates(change?.before);
  const after = currentPlates(change?.after);
  if (before.some((old) => !after.some((plate) => isSamePlate(plate, old))))
    return { kind: 'replaced', name };
  if (after.length > before.length) return { kind: 'added', name };
  const counted = after.find(
    ({ quantity, quantityFrom }, n) =>
      quantity !== before[n]?.quantity || quantityFrom !== before[n].quantityFrom,
  );
  return counted && { kind: 'quantity', name, quantity: counted.quantity };
}

/** The most telling events of one command's activities, all of one kind. Empty if it did not change plates. */
export function partEventsOf(activities: readonly Activity[]): PartEvent[] {
  const events = activities.flatMap((activity) => eventOf(activity) ?? []);
  const main = KINDS.find((kind) => events.some((event) => event.kind === kind));
  return events.filter(({ kind }) => kind === main);
}

/** Returns a phrase that follows a name, `added 2 plates to “clip”`, or null if there are no events. */
export function formatPartEvents({ t, andList, number }: Translator, events: readonly PartEvent[]) {
  const [first] = events;
  if (first === undefined) return null;
  const names = andList(distinct(events.map(({ name }) => t('orderActivity.quoted', { name }))));
  const quantity = andList(events.map((event) => number(event.quantity ?? 0)));
  return t(`orderActivity.parts.${first.kind}`, { names, quantity, count: events.length });
}
