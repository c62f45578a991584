/** What `PrinterControls` shows. It leaves out the readings that change every second. */
import { type ControlAction, CONTROLS } from '#shared/contract/controls.ts';
import { CONTROL_ACTIONS } from '#shared/contract/printer-control.ts';
import type { FilamentUnit, Limits, PrinterStatus } from '#shared/contract/printer-status.ts';
import { materialFamily } from '#shared/domain/filaments/matching.ts';
import type { Shop } from '#shared/domain/model.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { heatedBy } from '#shared/domain/machines/consent.ts';
import { distinct } from '#shared/lib/arrays.ts';
import type { LivePrinter } from '../../../store/live/live-state.ts';

const USUAL_SPEEDS = [25, 50, 75, 90, 100, 110, 125, 150, 200];

/** Usual temperatures, in °C. */
const MATERIALS = [
  { name: 'PLA', nozzleC: 215, bedC: 60, dryingC: 45 },
  { name: 'PETG', nozzleC: 240, bedC: 80, dryingC: 65 },
  { name: 'ABS', nozzleC: 250, bedC: 100, dryingC: 65 },
  { name: 'TPU', nozzleC: 225, bedC: 45, dryingC: 65 },
] as const;
const [GENTLEST] = MATERIALS;

const usualFor = (material: string) =>
  MATERIALS.find(({ name }) => materialFamily(material).startsWith(name));

export type Panel = Pick<PrinterStatus, 'file' | 'runId' | 'light' | 'speedPercent' | 'limits' | 'webUrl'> &
  Readonly<{
    offered: readonly ControlAction[];
    speeds: readonly number[];
    /** How many objects the running print leaves out. */
    skipped: number;
    /** When the preheat ends, in epoch ms. Null if there is none. */
    preheatUntil: number | null;
    /** `dryingC` suits the most delicate filament in it. */
    units: readonly (FilamentUnit & Readonly<{ dryingC: number }>)[];
  }>;

function isOffered(action: ControlAction, { printer, print }: LivePrinter, status: PrinterStatus): boolean {
  const { inPanel, states, betweenPrints, urgent } = CONTROLS[action];
  if (!inPanel || !status.controls.includes(action)) return false;
  // Whatever was last heard, the printer may be running.
  if (action === 'emergency-stop' && status.stale) return true;
  // Stale values may only mean that the printer's owner is gone.
  if (status.stale ? !urgent : !states.includes(status.state)) return false;
  if (action === 'close-prompt') return status.busyWith?.kind === 'question';
  if (betweenPrints && status.file !== null && status.outcome === null && status.state !== 'error')
    return false;
  if (action === 'home') return printer.state !== NEEDS_CLEARING && print === undefined;
  return action !== 'preheat' || printer.fault === null;
}

/** Returns what a printer's controls show, or null if there is nothing to show. */
export function panelOf(live: LivePrinter): Panel | null {
  const { printer, status } = live;
  if (status === undefined) return null;
  const { file, runId, light, speedPercent, limits, webUrl, stale, trays } = status;
  const offered = CONTROL_ACTIONS.filter((action) => isOffered(action, live, status));
  const units = (stale ? [] : status.units).map((unit) => {
    const loaded = trays.filter(({ slot, loaded }) => unit.slots.includes(slot) && loaded !== false);
    const all = loaded.map(({ material }) => (usualFor(material ?? '') ?? GENTLEST).dryingC);
    return { ...unit, dryingC: all.length > 0 ? Math.min(...all) : GENTLEST.dryingC };
  });
  if (offered.length === 0 && units.length === 0 && webUrl === null) return null;
  const preheat = printer.connection?.preheat;
  const isPreheating = status.state === 'idle' && heatedBy(preheat, status.temperatures).length > 0;
  const choices = limits.speeds.length > 0 ? limits.speeds : USUAL_SPEEDS;
  return {
    file,
    runId,
    light,
    speedPercent,
    limits,
    webUrl,
    offered,
    units,
    speeds: distinct([...choices, ...(speedPercent === null ? [] : [speedPercent])]).sort((a, b) => a - b),
    skipped: status.outcome === null ? status.skipped.length : 0,
    preheatUntil: isPreheating ? (preheat?.until ?? null) : null,
  };
}

export type Preset = Readonly<{ name: string; nozzleC: number; bedC: number }>;

/** The materials that the printer can heat for, the loaded one first and with its filament's own temperatures. */
export function presetsOf({ printer }: LivePrinter, { spools, filaments }: Shop, limits: Limits): Preset[] {
  const loaded = printer.loaded.flatMap((id): Preset | [] => {
    const filament = filaments.get(spools.get(id)?.filament);
    const usual = usualFor(filament?.material ?? '');
    const nozzleC = filament?.nozzleC ?? usual?.nozzleC;
    const bedC = filament?.bedC ?? usual?.bedC;
    return filament && nozzleC && bedC !== undefined ? { name: filament.material, nozzleC, bedC } : [];
  });
  return [...loaded.slice(0, 1), ...MATERIALS]
    .filter(({ name }, index, all) => all.findIndex((other) => other.name === name) === index)
    .filter(({ nozzleC }) => nozzleC <= limits.nozzleC)
    .map(({ name, nozzleC, bedC }) => ({ name, nozzleC, bedC: Math.min(bedC, limits.bedC) }));
}
