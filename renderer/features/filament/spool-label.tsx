import { productName } from '#shared/contract/refusal-messages.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { Swatch } from '../../components/swatch.tsx';

/** The colour and name of a spool's filament. */
export function SpoolLabel({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const spool = useRecord('spools', id);
  const filament = useReplica(({ tables }) => (spool ? tables.filaments.get(spool.filament) : undefined));
  const name = filament ? productName(filament) : t('filament.spool.unknownFilament');
  return (
    <span className="product">
      <Swatch hex={filament?.hex} colour={filament?.colour} more={filament?.moreHexes} />
      <span className="wrap">{name}</span>
    </span>
  );
}
