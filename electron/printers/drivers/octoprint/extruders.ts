/** Turns a printer profile into nozzles and trays. */
import { type PrinterReport, unknownTray } from '#shared/contract/printer-status.ts';
import { MAX_TOOLS, type Profile } from './messages.ts';

/** OctoPrint knows only what its printer profile says, and always feeds tool n from its own extruder. */
export function extrudersOf(profile: Profile | null): Pick<PrinterReport, 'nozzles' | 'trays'> {
  if (!profile?.extruder) return { nozzles: [], trays: [] };
  const { count, nozzleDiameter, sharedNozzle } = profile.extruder;
  const tools = Array.from({ length: Math.min(count ?? 1, MAX_TOOLS) }, (_, tool) => tool);
  const trays = tools.map((tool) => ({
    ...unknownTray(tool + 1, `T${tool}`),
    nozzles: [sharedNozzle ? 0 : tool],
  }));
  return {
    nozzles: (sharedNozzle ? [0] : tools).map(() => ({ diameterUm: nozzleDiameter, type: null, side: null })),
    trays: tools.length > 1 ? trays : [],
  };
}
