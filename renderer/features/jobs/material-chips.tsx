import type { JobMaterial } from '../../../shared/domain/jobs/schema.ts';
import { Swatch } from '../../components/swatch.tsx';
import { formatMaterial } from '../../../shared/contract/blocker-messages.ts';
import { formatMaterialNeed } from '../../lib/format-job.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { SpoolLabel } from '../filament/spool-label.tsx';

/** A material that a job asks for, or the spool that supplies it. */
export type ShownMaterial = Pick<JobMaterial, 'spool' | 'weightMg'> & Partial<JobMaterial>;

/** One material in full, or a compact chip for each of several. */
export function MaterialChips({ materials }: Readonly<{ materials: readonly ShownMaterial[] }>) {
  const translator = useTranslator();
  const [only, another] = materials;
  if (only === undefined || another !== undefined)
    return (
      <span className="material-chips">
        {materials.map((material, position) => (
          <Chip key={position} {...material} />
        ))}
      </span>
    );
  if (only.spool !== null) return <SpoolLabel id={only.spool} />;
  return (
    <span className="product" title={formatMaterialNeed(translator, only)}>
      {only.colour && <Swatch colour={only.colour} />}
      <span className="truncate">{formatMaterial(translator, only)}</span>
    </span>
  );
}

function Chip(material: ShownMaterial) {
  const translator = useTranslator();
  const filament = useReplica(({ tables }) =>
    tables.filaments.get(tables.spools.get(material.spool ?? '')?.filament ?? ''),
  );
  const shown = filament ?? material;
  return (
    <span className="product" title={formatMaterialNeed(translator, material)}>
      {shown.colour && <Swatch hex={filament?.hex} more={filament?.moreHexes} colour={shown.colour} />}
      <span className="truncate">{formatMaterial(translator, shown)}</span>
    </span>
  );
}
