/** Converts format 1's records, apart from prints. Each function throws if its record is not valid. */
import { z } from 'zod';
import type { FileMetadata } from '#shared/domain/files/schema.ts';
import type { Activity, Entities, Job, LibraryFile, Print } from '#shared/domain/model.ts';
import { NO_MARKS, UNKNOWN_MACHINE } from '#shared/domain/machines/schema.ts';
import { worstSource } from '#shared/domain/prints/usage.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import type { Id } from '#shared/domain/text.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { extend, Fields, upgraded } from './shapes.ts';

export const convertFilament = (old: unknown) =>
  upgraded('filaments', old, {
    spoolman: (extras) => extend(extras, { vendor: null, originals: {}, extra: [] }),
  });

/** @param weighings from `lastWeighings` */
export function convertSpool(old: unknown, weighings: ReadonlyMap<Id, number>): Entities['spools'] {
  const added = { weightUnknown: false, remainderNg: 0, location: null, originals: {}, extra: [] };
  const spool = upgraded('spools', old, { spoolman: (extras) => extend(extras, added) });
  return { ...spool, weighedAt: weighings.get(spool.id) ?? null };
}

/** By spool, when it was last weighed, in epoch ms. Only the activity log knew that. */
export function lastWeighings(activities: readonly Activity[]): ReadonlyMap<Id, number> {
  const weighings = new Map<Id, number>();
  const undone = new Set<Id>();
  for (const { id, at, action, undoes, changes } of activities.toReversed()) {
    if (undone.has(id)) continue;
    if (undoes !== null) undone.add(undoes);
    const spool = action === 'spool.weigh' ? changes.find(({ table }) => table === 'spools') : undefined;
    if (spool && !weighings.has(spool.id)) weighings.set(spool.id, at);
  }
  return weighings;
}

const OldConnection = z.looseObject({
  kind: z.enum(Object.keys(MANIFESTS) as (keyof typeof MANIFESTS)[]),
  confirmation: Fields.nullable(),
});

/** @param createdAt the backup's time. The printer's own history is recorded from then on, so nothing is charged twice. */
export const convertPrinter = (old: unknown, createdAt: number) =>
  upgraded('printers', old, {
    connection(value) {
      const { confirmation, ...connection } = OldConnection.parse(value);
      return {
        ...extend(connection, {
          traits: MANIFESTS[connection.kind].traits,
          cameraSecretName: null,
          marks: NO_MARKS,
          lookalikes: [],
          identityInDoubt: false,
          recognisedAt: 0,
          machine: UNKNOWN_MACHINE,
          knownFaults: [],
          faultRuns: [],
          history: { since: createdAt, keys: null, importSince: null, importedKey: null },
        }),
        confirmation: confirmation && extend(confirmation, { observedBy: null }),
        // A run that was started at the printer had no print. It gets one when the printer reports it again.
        ...(Boolean(connection.external) && { external: null, lastRun: '' }),
      };
    },
  });

/** A file's colours were only preferences, and they stay so for the jobs that exist. */
export function convertJob(old: unknown): Job {
  const job = upgraded('jobs', old);
  if (job.fileId === null) return job;
  return {
    ...job,
    anyColour: job.materials.every(({ colourRequired }) => !colourRequired),
    ownColourRule: true,
  };
}

const toolsOf = ({ plates }: Pick<LibraryFile, 'plates'>) =>
  plates.map(({ index, filaments }) => [index, filaments.map(({ tool }) => tool)]);

/** @param read by file, what today's parser finds. Jobs name plates and tools, so it is used only if those are the same. */
export function convertFile(old: unknown, read: ReadonlyMap<Id, FileMetadata>): LibraryFile {
  const file = upgraded('files', old);
  const metadata = read.get(file.id);
  if (metadata === undefined || !isSameValue(toolsOf(metadata), toolsOf(file))) return file;
  const plates = metadata.plates.map((plate, n) => ({
    ...plate,
    thumbnail: file.plates[n]?.thumbnail ?? false,
  }));
  return { ...file, ...metadata, plates };
}

export function convertSettings(old: unknown): Entities['settings'] {
  const settings = upgraded('settings', old);
  return { ...settings, staffedHoursSet: settings.staffedHours.length > 0 };
}

export const convertChannel = (old: unknown) =>
  upgraded('channels', old, {
    settings: (settings) => extend(settings, { homeAssistant: false, discoveryPrefix: 'homeassistant' }),
  });

const OldEvent = z.looseObject({
  type: z.string(),
  data: z.looseObject({
    job: z.looseObject({ file: z.string() }).optional(),
    print: z.looseObject({ id: z.string() }).optional(),
    attention: z.string().optional(),
    detail: z.string().optional(),
  }),
});

/** An event that has yet to be delivered. */
export const convertOutboxEntry = (old: unknown, prints: ReadonlyMap<Id, Print>) =>
  upgraded('outbox', old, {
    event(value) {
      const event = OldEvent.parse(value);
      const { print, attention, ...data } = event.data;
      const ended = event.type === 'print.started' ? undefined : prints.get(print?.id ?? '');
      const endedAt = ended?.endedAt ?? null;
      const source = ended && endedAt !== null ? worstSource(ended.usage) : null;
      return {
        ...event,
        data: {
          ...data,
          ...(print && { print: extend(print, { name: data.job?.file ?? '', endedAt, source }) }),
          ...(attention && { detail: [attention, data.detail].filter(Boolean).join(': ').slice(0, 1_000) }),
        },
      };
    },
  });

const OldActivity = z.strictObject({
  id: z.string(),
  at: z.number(),
  operator: z.string(),
  principal: z.looseObject({ kind: z.string() }).optional(),
  workstation: z.string(),
  action: z.string(),
  note: z.string(),
  role: z.string().optional(),
  undoes: z.string().nullable(),
  changes: z.array(
    z.strictObject({
      table: z.enum(['filaments', 'spools', 'printers', 'tasks', 'jobs', 'prints', 'files']),
      id: z.string(),
      before: Fields.nullable(),
      after: Fields.nullable(),
    }),
  ),
});

/** Its changes stay as they were logged. */
export function convertActivity(old: unknown, position: number): Activity {
  const activity = OldActivity.parse(old);
  if (activity.id !== String(position + 1)) throw new Error('it is out of sequence');
  return { ...activity, converted: true } as Activity;
}
