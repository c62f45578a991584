/**
 * Decides which colours a job requires. They come from its file (unless the job or the shop allows any colour), from a
 * person, or from its first copy. The result is in `materials`, so nothing else needs to know these rules.
 */
import { sharedColour } from '../filaments/matching.ts';
import type { Content } from '../machines/slot-states.ts';
import { hasColour } from './suitability.ts';
import type { PlateRef } from '../parts/schema.ts';
import type { Draft } from '../state/draft.ts';
import { byId, type Id } from '../text.ts';
import { type GivenMaterials, type MaterialFields, withMaterials } from './materials.ts';
import { isOwned, type Job, type JobMaterial, type JobView, plateOf } from './schema.ts';
import { askedMaterials, jobToolsOf, statedColour, type JobPlate } from './plates.ts';

type ColourFields = MaterialFields & Pick<Job, 'anyColour' | 'ownColourRule' | 'askedColours'>;

/** The colours that a plate states, by tool. */
export function fileColours(draft: Draft, { fileId, plateIndex }: PlateRef): ReadonlyMap<number, string> {
  const plate = draft.get('files', fileId)?.plates.find(({ index }) => index === plateIndex);
  return new Map(
    plate?.filaments.flatMap((filament) => {
      const colour = statedColour(filament);
      return colour === null ? [] : [[filament.tool, colour] as const];
    }),
  );
}

/** What a create or edit command says about colours. `materials` has the tools that the job will have. */
type Request = Readonly<{
  anyColour?: boolean | null | undefined;
  colour?: string | null | undefined;
  materials?: GivenMaterials | undefined;
}>;

/**
 * Completes the colours of a new or edited job.
 * @param next the job's plate and materials after the command
 */
export function resolveColours(
  draft: Draft,
  next: PlateRef & MaterialFields,
  request: Request,
  job?: JobView,
): ColourFields {
  const stated = fileColours(draft, next);
  const current = job?.fileId === next.fileId && job.plateIndex === next.plateIndex ? job : undefined;
  const anyColour = job?.anyColour ?? draft.settings.anyColour;
  const overridden: number[] = [];
  const materials = next.materials.map((edited): JobMaterial => {
    const { tool, spool } = edited;
    const ofFile = { colour: stated.get(tool) ?? null, colourRequired: stated.has(tool) && !anyColour };
    const old = current?.materials.find((material) => material.tool === tool);
    // No command sets `position` or `otherColours`, so they are carried over from the old materials.
    const resolved = {
      ...edited,
      ...(old?.position !== undefined && { position: old.position }),
      ...(old?.otherColours &&
        (edited.colour ?? old.colour) === old.colour && { otherColours: old.otherColours }),
    };
    const given = request.materials?.find((material, position) => (material.tool ?? position) === tool);
    const { colour, colourRequired } = old ?? ofFile;
    const entry =
      given !== undefined && given.colour === undefined && next.fileId !== null
        ? { ...resolved, colour, colourRequired: given.colourRequired ?? colourRequired }
        : resolved;
    const isTyped = given
      ? Boolean(given.colour) && given.colourRequired === undefined
      : Boolean(request.colour) && request.colour !== old?.colour;
    const isChanged = isTyped || entry.colour !== colour || entry.colourRequired !== colourRequired;
    const isOfFile = entry.colour === ofFile.colour;
    // Whoever assigns a spool has chosen its colour.
    if (spool !== null)
      return isOfFile || (!isChanged && spool !== old?.spool) ? { ...entry, colourRequired: false } : entry;
    if (!isChanged) return old?.spool ? { ...entry, colourRequired: !isOfFile || !anyColour } : entry;
    if (stated.has(tool) && (isOfFile || entry.colour === null)) overridden.push(tool);
    return entry;
  });
  const isStillKept = ({ tool }: Pick<JobMaterial, 'tool'>) => {
    const [before, after] = [current?.materials, materials].map((list) =>
      list?.find((entry) => entry.tool === tool),
    );
    return after?.colourRequired === true && after.colour === before?.colour;
  };
  const fields: ColourFields = {
    ...withMaterials(materials),
    anyColour: overridden.length > 0 ? materials.every((entry) => !entry.colourRequired) : anyColour,
    ownColourRule: overridden.length > 0 || (job?.ownColourRule ?? false),
    askedColours: current?.askedColours.filter(isStillKept) ?? [],
  };
  if (request.anyColour === undefined) return fields;
  const allowsAny = request.anyColour ?? draft.settings.anyColour;
  // The first copy decides the colours of the rest, and only an explicit `anyColour: true` lifts that.
  const isReleased = request.anyColour === true;
  const isAffected = ({ tool, colour }: JobMaterial) =>
    request.anyColour !== null ||
    (colour === stated.get(tool) && !fields.askedColours.some((asked) => asked.tool === tool));
  return {
    ...withMaterials(
      (isReleased ? askedMaterials(fields) : fields.materials).map((entry) =>
        isAffected(entry) ? { ...entry, colourRequired: !allowsAny && entry.spool === null } : entry,
      ),
    ),
    anyColour: allowsAny,
    ownColourRule: request.anyColour !== null,
    askedColours: isReleased ? [] : fields.askedColours,
  };
}

/** The job's prints that have made, or are making, a copy. */
const copiesOf = (draft: Draft, job: Id) =>
  [...draft.printsOf(job)].filter(
    ({ outcome, substitute }) => !substitute && (outcome === 'running' || outcome === 'done'),
  );

/**
 * Applies the shop's `anyColour` setting to the colours that come from the job's file. A job keeps its
 * colours if it has started a copy, or prints for an order or for stock.
 */
export function followShopColourRule<J extends Job>(draft: Draft, job: J): J {
  const { anyColour } = draft.settings;
  if (job.ownColourRule || job.anyColour === anyColour || isOwned(job)) return job;
  if (copiesOf(draft, job.id).length > 0) return job;
  const stated = fileColours(draft, plateOf(job));
  const materials = job.materials.map((entry) =>
    entry.spool === null && entry.colour === stated.get(entry.tool)
      ? { ...entry, colourRequired: !anyColour }
      : entry,
  );
  return { ...job, anyColour, materials };
}

/**
 * Makes the colours of a job's first copy required for the rest: if 5 copies may be any colour and the first
 * starts in red, the other 4 must be red. If a person accepts another colour for a later copy, or for an
 * order, the required colour stays as it is.
 * @param job as it was before the start
 * @param contentOf what one of the plate's tools prints from
 */
export function keepColours<J extends Job>(
  job: J,
  jobPlate: JobPlate,
  print: Id,
  contentOf: (tool: number) => Content | null,
): J {
  const isFirst = job.runningParts + job.goodParts === 0 && !isOwned(job);
  const jobTools = jobToolsOf(jobPlate);
  const askedColours = [...job.askedColours];
  const materials = job.materials.map((entry) => {
    const { tool, colour, colourRequired, spool } = entry;
    const content = contentOf(jobPlate.materials[jobTools.indexOf(tool)]?.tool ?? -1);
    if (spool !== null || !content?.colour) return entry;
    if (colourRequired && (!isFirst || hasColour(colour ?? '', content))) return entry;
    if (!askedColours.some((asked) => asked.tool === tool))
      askedColours.push({ tool, colour, colourRequired, print });
    return { ...entry, colour: sharedColour({ ...content, colour: content.colour }), colourRequired: true };
  });
  const isChanged = materials.some((entry, position) => entry !== job.materials[position]);
  return isChanged ? { ...job, ...withMaterials(materials), askedColours } : job;
}

/**
 * Restores the colours that the job first asked for, once no copy is left in the colour that its first copy
 * set, as when that copy has failed.
 */
export function releaseColours<J extends Job>(draft: Draft, job: J): J {
  if (job.askedColours.length === 0) return followShopColourRule(draft, job);
  const copies = copiesOf(draft, job.id);
  const kept = job.askedColours.filter(({ print }) => copies.some(({ id }) => byId(id, print) >= 0));
  const released = job.askedColours.filter((asked) => !kept.includes(asked));
  const materials = askedMaterials({ materials: job.materials, askedColours: released });
  return followShopColourRule(draft, { ...job, ...withMaterials(materials), askedColours: kept });
}

/**
 * For an undo: the `restored` job keeps the required colours of the `current` one, as long as a copy in those
 * colours remains.
 */
export function restoreColours(draft: Draft, restored: JobView, current: Job): JobView {
  if (restored.askedColours.length >= current.askedColours.length) return releaseColours(draft, restored);
  const { askedColours } = current;
  const materials = restored.materials.map((entry) => {
    const isKept = askedColours.some(({ tool }) => tool === entry.tool);
    return (isKept ? current.materials.find(({ tool }) => tool === entry.tool) : undefined) ?? entry;
  });
  return releaseColours(draft, { ...restored, ...withMaterials(materials), askedColours });
}

/** Gives a job that reprints some of `original`'s parts the colours in which the other parts were printed. */
export function matchColours(draft: Draft, id: Id, original: Job): void {
  const job = draft.get('jobs', id);
  if (job === undefined) return;
  const materials = job.materials.map((entry, position) => {
    const printed = original.materials[position];
    return printed?.spool === null ? printed : entry;
  });
  draft.put('jobs', { ...job, ...withMaterials(materials), ownColourRule: true });
}

/** Whether two lists differ in nothing but their colours, which may change while a copy prints. */
export const differOnlyInColour = (a: readonly JobMaterial[], b: readonly JobMaterial[]): boolean =>
  a.length === b.length &&
  a.every((entry, position) =>
    (['tool', 'material', 'weightMg', 'spool'] as const).every((name) => entry[name] === b[position]?.[name]),
  );
