/** Makes a simulated printer physically what the shop's records say it is. */
import { RECORDS } from '#shared/contract/v2.ts';
import { mgPerMm } from '../../http/integrations/spoolman/views.ts';
import { newSpool, type SimulatedPrinter, type Spool } from '../../printers/simulator/printer.ts';
import { type Target, callApi } from './demo-api.ts';

export async function equipAsRecorded(target: Target, id: string, printer: SimulatedPrinter): Promise<void> {
  const { slots, loaded, nozzlesUm } = RECORDS.printers.parse(await callApi(target, 'GET', `printers/${id}`));
  for (let slot = 1; slot <= slots; slot++) {
    const spool = loaded[slot - 1];
    printer.load(slot, spool ? await readSpool(target, spool) : null);
  }
  nozzlesUm.forEach((diameterUm, extruder) => printer.fitNozzle(extruder, diameterUm));
}

async function readSpool(target: Target, id: string): Promise<Spool> {
  const spool = RECORDS.spools.parse(await callApi(target, 'GET', `spools/${id}`));
  const filament = RECORDS.filaments.parse(await callApi(target, 'GET', `filaments/${spool.filament}`));
  const remainingMm = spool.remainingMg / mgPerMm(filament);
  return newSpool(filament.material, filament.hex ?? '#ffffff', { remainingMm });
}
