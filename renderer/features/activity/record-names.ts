/** What the activity log calls spools. A record that this window does not have keeps its id. */
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { isolateRtl } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { useReplica } from '../../store/replica/replica-store.ts';

/** `PLA Jade White`. */
export function filamentOn(translator: Translator, spool: string): string {
  const { spools, filaments } = useReplica.getState().tables;
  const filament = filaments.get(spools.get(spool)?.filament ?? '');
  return filament ? formatMaterial(translator, filament) : spool;
}

/** `PLA Jade White (S-0032)`. Only the id on its label tells it from equal spools. */
export function spoolName(translator: Translator, id: string): string {
  const name = filamentOn(translator, id);
  return name === id ? id : `${isolateRtl(name)} (${isolateRtl(id)})`;
}
