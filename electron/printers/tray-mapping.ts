/**
 * Chooses the tray for each filament of a print. The shop's record of which spool is in which slot can be wrong, so
 * it is checked against what the printer reports just before the start.
 */
import type { Tray } from '../../shared/contract/printer-status.ts';
import { colourDistance, colourMatches, materialFamily } from '../../shared/domain/filaments/matching.ts';
import { materialsFor } from '../../shared/domain/jobs/materials.ts';
import type { Print, State } from '../../shared/domain/model.ts';

type RecordedSpool = Readonly<{
  id: string;
  material: string;
  colour: string;
  hex: string | null;
  remainingMg: number;
}>;

/** One filament of a print, with the spool that was planned for it. */
export type TrayNeed = Readonly<{
  tool: number;
  weightMg: number;
  spool: RecordedSpool;
  /** The job names this spool, so no other may replace it. */
  assigned: boolean;
  /** The job's colour: a name or `#rrggbb`. */
  colour: string | null;
  colourRequired: boolean;
  profileId: string | null;
}>;

/** `spool` is the one to deduct from. */
type TrayChoice = Readonly<{ tool: number; slot: number; spool: string }>;

/** `missing` names the filaments that have no tray, such as `PETG Red, PLA White`. */
export type TrayMapping =
  Readonly<{ ok: true; trays: readonly TrayChoice[] }> | Readonly<{ ok: false; missing: string }>;

/** By slot, starting with slot 1. */
type Loaded = readonly (RecordedSpool | undefined)[];

type Content = Pick<RecordedSpool, 'material' | 'colour' | 'hex'>;

const isExternal = ({ external }: Tray) => external;
/** A bare number is a code that the driver could not look up. It contradicts no material. */
const materialOf = ({ material }: Tray) => (material === null || /^\d+$/.test(material) ? null : material);
const hasColour = (content: Content, ...colours: (string | null)[]) =>
  colours.some((colour) => colour !== null && colourMatches(colour, content));
const hasMaterial = (content: Content, { material }: RecordedSpool) =>
  materialFamily(content.material) === materialFamily(material);
const looksLike = (content: Content, spool: RecordedSpool) =>
  hasMaterial(content, spool) && hasColour(content, spool.hex, spool.colour);

/** What a tray holds. The printer's word counts, and `spool` fills in what it leaves unsaid, unless the two disagree. */
function contentOf(tray: Tray, spool: RecordedSpool | undefined): Content | null {
  const material = materialOf(tray) ?? spool?.material;
  if (material === undefined || tray.loaded === false) return null;
  const content = { material, colour: tray.colourHex ?? '', hex: tray.colourHex };
  return tray.colourHex === null && spool && hasMaterial(content, spool) ? spool : content;
}

/** Returns null if the tray is unusable. A lower `cost` is better. */
function assess(need: TrayNeed, tray: Tray, loaded: Loaded, trays: readonly Tray[]) {
  const recorded = loaded[tray.slot - 1];
  const isPlanned = recorded?.id === need.spool.id;
  // An external holder has no sensor: it reports what was last entered, even when it is empty.
  if (isExternal(tray) && !isPlanned && !trays.every(isExternal)) return null;
  const isUndescribed = materialOf(tray) === null;
  const isOnlyHolder = isExternal(tray) && trays.length === 1;
  if (isUndescribed && !isPlanned && !isOnlyHolder) return null;
  const content = contentOf(tray, isUndescribed ? need.spool : recorded);
  if (content === null || !hasMaterial(content, need.spool)) return null;

  const matches = looksLike(content, need.spool);
  const isWanted = matches || hasColour(content, need.colour);
  if (!isWanted && need.colourRequired) return null;

  // Unless the tray plausibly holds another recorded spool, the planned spool was put there.
  const other =
    !isPlanned && !isUndescribed && recorded !== undefined && looksLike(content, recorded)
      ? recorded
      : undefined;
  if (other && (need.assigned || other.remainingMg < need.weightMg)) return null;
  if (!isPlanned && !isWanted && need.colour !== null) return null;

  const hasProfile = need.assigned || need.profileId === null || tray.profileId === need.profileId;
  const flaws = [!isWanted, !matches, !(hasProfile && isWanted), !isPlanned];
  const rank = flaws.reduce((sum, flaw) => sum * 2 + Number(flaw), 0);
  const cost = rank * 1000 + colourDistance(need.spool.hex ?? need.spool.colour, content);
  return { need, slot: tray.slot, spool: (other ?? need.spool).id, cost };
}

/**
 * The material must match. Among such trays the colour counts most, then the filament profile, then the recorded
 * slot. An undescribed tray serves only the spool that is recorded there. Two filaments share a tray only if they were
 * planned on the same spool.
 */
export function chooseTrays(needs: readonly TrayNeed[], loaded: Loaded, trays: readonly Tray[]): TrayMapping {
  const options = needs.flatMap((need) => trays.flatMap((tray) => assess(need, tray, loaded, trays) ?? []));
  const chosen: typeof options = [];
  for (const option of options.sort((a, b) => a.cost - b.cost)) {
    const conflicts = chosen.some(
      ({ need, slot }) =>
        need === option.need || (slot === option.slot && need.spool.id !== option.need.spool.id),
    );
    if (!conflicts) chosen.push(option);
  }
  const missing = needs.filter((need) => !chosen.some((option) => option.need === need));
  if (missing.length > 0)
    return { ok: false, missing: missing.map(({ spool }) => `${spool.material} ${spool.colour}`).join(', ') };
  const choices = chosen.map(({ need: { tool }, slot, spool }) => ({ tool, slot, spool }));
  return { ok: true, trays: choices.sort((a, b) => a.tool - b.tool) };
}

/** Maps a print's filaments to the live trays. The mapping is empty for a printer that has no trays. */
export function mapTrays(shop: State, print: Print, trays: readonly Tray[]): TrayMapping {
  if (trays.length === 0) return { ok: true, trays: [] };
  const describe = (id: string | null): RecordedSpool | undefined => {
    const spool = id === null ? undefined : shop.spools.get(id);
    const filament = spool && shop.filaments.get(spool.filament);
    return spool && filament && { ...filament, id: spool.id, remainingMg: spool.remainingMg };
  };
  const [job, printer] = [shop.jobs.get(print.job), shop.printers.get(print.printer)];
  const file = print.fileId === null ? undefined : shop.files.get(print.fileId);
  const plate = file?.plates.find(({ index }) => index === print.plateIndex);
  const unplanned = plate?.filaments.find(({ tool }) => !print.materials.some((one) => one.tool === tool));
  if (unplanned) return { ok: false, missing: `${unplanned.material ?? ''} T${unplanned.tool}`.trim() };

  const needs: TrayNeed[] = [];
  for (const { tool, weightMg, spool: id } of print.materials) {
    const spool = describe(id);
    if (spool === undefined) return { ok: false, missing: id };
    const wanted = job && printer && materialsFor(job, printer).find((one) => one.tool === tool);
    needs.push({
      tool,
      weightMg,
      spool,
      assigned: wanted?.spool === id,
      colour: wanted?.colour ?? null,
      colourRequired: wanted?.colourRequired ?? false,
      profileId: plate?.filaments.find((one) => one.tool === tool)?.profileId ?? null,
    });
  }
  return chooseTrays(needs, printer?.loaded.map(describe) ?? [], trays);
}
