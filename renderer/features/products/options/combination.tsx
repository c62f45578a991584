import { useId, useState } from 'react';
import { useWatch } from 'react-hook-form';
import { formatMadeOf } from '#shared/contract/blocker-messages.ts';
import { configure } from '#shared/domain/catalogue/configure.ts';
import { toOption } from '#shared/domain/catalogue/option-input.ts';
import { isSpelt } from '#shared/domain/catalogue/option-names.ts';
import type { OrderedValue } from '#shared/domain/catalogue/option-schema.ts';
import type { Product } from '#shared/domain/catalogue/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { PartThumbnail } from '../../files/thumbnail.tsx';
import { requiredBy } from '../../orders/colours.ts';
import { useOptionContext, ValueFields } from '../../orders/form/value-fields.tsx';
import { NamedSwatch, useCatalogue } from '../../orders/line-name.tsx';
import { parseOptions } from './option-values.ts';
import { formatPart } from './purposes.ts';

/** Shows what the product in the form would print for some values of its options. They are not saved. */
export function Combination({ parts }: Pick<Product, 'parts'>) {
  const translator = useTranslator();
  const { t } = translator;
  const { decimal } = useSchemas();
  const shop = useCatalogue();
  const context = useOptionContext();
  const title = useId();
  const [tried, setTried] = useState<readonly OrderedValue[]>([]);
  const form = useWatch<Values>();
  const product = { parts, colours: [], options: parseOptions(form, decimal).options.map(toOption) };
  const options = product.options;
  const values = options.flatMap(({ name, kind, values: listed }) => {
    const own = tried.find(({ option }) => option === name)?.value;
    const fits =
      own !== undefined &&
      (kind === 'text' ||
        listed.length === 0 ||
        listed.some((candidate) => isSpelt(candidate, own)) ||
        (kind === 'colour' && context.colourNamed(own) !== undefined));
    const value = fits ? own : (listed[0]?.value ?? (kind === 'text' && name));
    return value ? { option: name, value } : [];
  });
  const { unknown, parts: printed } = configure(context, product, { values });
  return (
    <section className="option-trial" aria-labelledby={title}>
      <h3 id={title}>{t('optionScreens.trial.title')}</h3>
      <ValueFields name="trial" product={product} options={options} values={values} onChange={setTried} />
      <div role="status">
        {printed.length === 0 && (
          <p className="job-tone" data-tone="task">
            {t(
              unknown.some(({ type }) => type !== 'combination')
                ? 'optionScreens.trial.waits'
                : 'optionScreens.trial.nothing',
            )}
          </p>
        )}
        {printed.map((part) => {
          const made = requiredBy(shop, part);
          return (
            <div key={part.position} className="order-line-name">
              <PartThumbnail part={part.part} colour={part.colour} />
              <div>
                <p>{formatPart(translator, shop, part)}</p>
                <p className="order-line-facts">
                  <span className="colour-name">
                    {made.colours.map(({ colour }, position) => (
                      <NamedSwatch key={position} colour={colour} />
                    ))}
                    {joinFacts(
                      formatMadeOf(translator, made),
                      ...part.texts.map(({ value }) => t('optionScreens.quoted', { value })),
                    )}
                  </span>
                </p>
              </div>
            </div>
          );
        })}
      </div>
    </section>
  );
}
