/** What an option can do for a product, in words. */
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { wantedBy } from '#shared/domain/catalogue/colours.ts';
import { OPTION_KINDS } from '#shared/domain/catalogue/option-schema.ts';
import type { Product } from '#shared/domain/catalogue/schema.ts';
import { findPart, type Library } from '#shared/domain/parts/plates.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { formatPurpose, type Purpose } from './option-values.ts';

type Parts = Product['parts'];

/** If a part shows several filaments, each is a choice of its own, and is known by the colour that it was sliced in, or by its template's name for it. */
export function purposesFor(translator: Translator, library: Library, parts: Parts) {
  const { t } = translator;
  const [filaments = []] = parts
    .map((part) => wantedBy(library, part, false))
    .sort((a, b) => b.length - a.length);
  const bodies = parts.flatMap(({ part }) => findPart(library, part)?.templateColours?.values ?? []);
  return OPTION_KINDS.flatMap((kind): (Purpose & { label: string })[] =>
    kind === 'colour' && filaments.length > 1
      ? filaments.map(({ colour }, filament) => ({
          kind,
          filament,
          label: t(filament === 0 ? 'optionScreens.mainColour' : 'optionScreens.otherColour', {
            position: filament + 1,
            colour: formatMaterial(translator, { colour }) || String(bodies[filament] ?? '?'),
          }),
        }))
      : [{ kind, filament: 0, label: t(`optionScreens.kinds.${kind}`) }],
  ).map((purpose) => ({ ...purpose, id: formatPurpose(purpose) }));
}

/** `Lid`, or `4 × Clip`. */
export function formatPart({ t, number }: Translator, library: Library, { part, quantity }: Parts[number]) {
  const name = findPart(library, part)?.name ?? t('jobFiles.deleted');
  return quantity > 1 ? `${number(quantity)} × ${name}` : name;
}
