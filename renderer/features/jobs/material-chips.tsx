import type { JobMaterial } from '#shared/domain/jobs/schema.ts';
import { Swatch } from '../../components/swatch.tsx';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { formatMaterialNeed } from '../../lib/format-job.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { SpoolLabel } from '../filament/spool-label.tsx';
import { shadeOf } from '../files/printed-colour.ts';

/** A material that a job asks for, or the spool that supplies it. */
export type ShownMaterial = Pick<JobMaterial, 'spool' | 'weightMg'> & Partial<JobMaterial>;

type MaterialChipsProps = Readonly<{
  materials: readonly ShownMaterial[];
  /** Names the filament even of a single spool, instead of the spool itself. */
  named?: boolean;
}>;

/** One material in full, or a compact chip for each of several. */
export function MaterialChips({ materials, named = false }: MaterialChipsProps) {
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
  if (only.spool !== null) return named ? <Chip {...only} /> : <SpoolLabel id={only.spool} />;
  return (
    <span className="product" title={formatMaterialNeed(translator, only)}>
      <Wanted {...only} />
    </span>
  );
}

function Chip(material: ShownMaterial) {
  const translator = useTranslator();
  const filament = useReplica(({ tables }) =>
    tables.filaments.get(tables.spools.get(material.spool)?.filament),
  );
  return (
    <span className="product" title={formatMaterialNeed(translator, material)}>
      {filament ? (
        <>
          <Swatch hex={filament.hex} more={filament.moreHexes} colour={filament.colour} />
          <span className="wrap">{formatMaterial(translator, filament)}</span>
        </>
      ) : (
        <Wanted {...material} />
      )}
    </span>
  );
}

/** A colour that is only preferred is left out, because another may print. */
function Wanted({ material = null, colour = null, colourRequired }: ShownMaterial) {
  const translator = useTranslator();
  const hex = useReplica(({ tables }) => shadeOf(tables, colour));
  if (colour !== null && colourRequired === false)
    return (
      <span className="wrap">{translator.t('materials.inAnyColour', { material: material ?? '' })}</span>
    );
  return (
    <>
      {colour && <Swatch hex={hex} colour={colour} />}
      <span className="wrap">{formatMaterial(translator, { material, colour })}</span>
    </>
  );
}
