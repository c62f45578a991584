import type { ItemOf } from '#shared/attention/item.ts';
import { rowId } from '#shared/attention/rows.ts';
import { formatPersonalised } from '#shared/contract/personalised-messages.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { partHref } from '../files/parts.ts';
import { useAttention } from './attention-store.ts';

/** The other models that share a row with this one. Each can be sliced by hand from its page. */
export function MoreModels({ item }: Readonly<{ item: ItemOf<'toSlice'> }>) {
  const translator = useTranslator();
  const others = useAttention()
    .filter((other) => other.kind === 'toSlice')
    .filter((other) => other.id !== item.id && rowId(other) === rowId(item));
  if (others.length === 0) return null;
  return (
    <details className="today-models">
      <summary>{translator.t('today.moreModels', { count: others.length })}</summary>
      <ul>
        {others.map(({ id, subject, texts, orders }) => (
          <li key={id}>
            <a href={partHref(subject.id)}>
              {joinFacts(subject.name, texts && formatPersonalised(translator, '', texts), orders[0]?.name)}
            </a>
          </li>
        ))}
      </ul>
    </details>
  );
}
