import { productName } from '#shared/contract/refusal-messages.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { Swatch } from '../../components/swatch.tsx';
import { hasNamesake } from '../../store/replica/names.ts';

/** The colour and name of a spool's filament, and the id on its label if another spool has that name too. */
export function SpoolLabel({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const spool = useRecord('spools', id);
  const filament = useReplica(({ tables }) => (spool ? tables.filaments.get(spool.filament) : undefined));
  const showsId = useReplica(({ tables }) => hasNamesake(tables, id));
  const name = filament ? productName(filament) : t('filament.spool.unknownFilament');
  return (
    <span className="product">
      <Swatch hex={filament?.hex} colour={filament?.colour} more={filament?.moreHexes} />
      <span className="wrap">
        <bdi>{name}</bdi> {showsId && <bdi className="muted id">{id}</bdi>}
      </span>
    </span>
  );
}
