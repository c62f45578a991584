/** The texts of the items about orders, stores and parts. */
import { formatMaterial } from '../contract/blocker-messages.ts';
import { formatStoreItem } from './store-messages.ts';
import { formatDoubt, formatFillState, formatPersonalised } from '../contract/personalised-messages.ts';
import { formatSliceProblem, formatSlicingState } from '../contract/slicing-messages.ts';
import { formatStoreProblem } from '../contract/stores.ts';
import { titleOf } from '../domain/catalogue/title.ts';
import { joinFacts } from '../i18n/bidi.ts';
import { distinct } from '../lib/arrays.ts';
import type { Translator } from '../i18n/translator.ts';
import type { ItemOf } from './item.ts';
import { formatSubmission } from './submission.ts';
import type { OrderItem } from './topics.ts';
import { formatNames, namesOf } from './names.ts';

export function formatOrderItem(translator: Translator, item: OrderItem): [title: string, detail?: string] {
  const { t, isolate } = translator;
  switch (item.kind) {
    case 'store':
      return [t('stores.attention.store'), formatStoreProblem(translator, item.failure)];
    case 'storeOrders':
    case 'paymentMethod':
    case 'missedOrders':
      return formatStoreItem(translator, item);
    case 'whichRefunded':
      return [
        t('stores.attention.whichRefunded'),
        t('stores.attention.refundedUnits', { count: item.count }),
      ];
    case 'earlierOrders':
      return [t('stores.attention.earlier'), t('stores.attention.earlierOrders', { count: item.count })];
    case 'unanswered':
      return [
        t('attention.unanswered', { count: item.orders.length }),
        joinFacts(
          formatNames(translator, item.names.map(titleOf).map(isolate)),
          item.withheld.length > 0 &&
            t('attention.withheld', { names: formatNames(translator, item.withheld.map(isolate)) }),
        ),
      ];
    case 'missingParts':
      return [t('attention.missingParts', { count: item.count }), t('attention.details.missingParts')];
    case 'checkOrder':
      return [
        t('attention.titles.checkOrder'),
        item.cancelled
          ? t('attention.details.checkCancelled')
          : t('attention.details.checkReopened', {
              shipped: translator.number(item.shipped),
              returned: translator.number(item.returned),
            }),
      ];
    case 'lateOrder':
      return [
        t(item.overdue ? 'attention.titles.lateOrder' : 'attention.titles.willBeLate'),
        item.lateMs ? t('attention.lateBy', { time: translator.duration(item.lateMs) }) : '',
      ];
    case 'readyOrders':
      return [
        t('attention.readyOrders', { count: item.orders.length }),
        formatNames(
          translator,
          item.orders.map(({ name }) => name),
        ),
      ];
    case 'toFill':
      return [
        t('personalised.title'),
        joinFacts(
          formatPersonalised(translator, item.part.name, item.texts),
          formatFillState(translator, item.state),
        ),
      ];
    case 'toSlice':
      return formatToSlice(translator, item);
    case 'failedProfile':
      return [
        t('slicing.profiles.failedTitle'),
        joinFacts(translator.isolate(item.profile.name), formatSliceProblem(translator, item.problem)),
      ];
    case 'samePart':
      return formatSuggestion(translator, item);
    case 'newPlates':
      return [
        t('attention.titles.newPlates'),
        t('attention.samePart.newPlates', {
          models: translator.andList(item.models.map(translator.modelName)),
        }),
      ];
    case 'quantity':
      return [
        t('attention.titles.quantity'),
        item.model ? t('attention.slicedFor', { model: translator.modelName(item.model) }) : '',
      ];
    case 'stock':
      return [
        t(`attention.titles.${stockTitle(item)}`),
        formatNames(translator, [
          ...item.shortages.map((shortage) => {
            const amount = translator.roundedWeight(shortage.shortMg);
            return `${formatMaterial(translator, shortage)} (${shortage.isOnOrder ? t('buying.ordered', { amount }) : amount})`;
          }),
          ...namesOf([...item.filaments, ...item.parts]),
        ]),
      ];
  }
}

function stockTitle({ shortages, parts }: ItemOf<'stock'>) {
  if (shortages.length === 0) return 'stock';
  return parts.length === 0 ? 'shortage' : 'shortageAndParts';
}

function formatToSlice(
  translator: Translator,
  { state, material, orders, submission, texts, doubts = [] }: ItemOf<'toSlice'>,
): [string, string] {
  const { t } = translator;
  const isSliced = state.code === 'review';
  const progress = [
    ...doubts.map((doubt) => formatDoubt(translator, doubt)),
    formatSlicingState(translator, state, material),
  ].join(' ');
  if (submission === null)
    return [
      t(isSliced ? (texts ? 'personalised.checkPicture' : 'slicing.toReview') : 'slicing.toSlice'),
      joinFacts(
        texts && formatPersonalised(translator, '', texts),
        progress,
        formatNames(translator, distinct(namesOf(orders))),
      ),
    ];
  return [
    t(isSliced ? 'attention.titles.approval' : 'slicing.toSlice'),
    joinFacts(
      formatSubmission(translator, submission),
      (!isSliced || state.doubt !== undefined || doubts.length > 0) && progress,
    ),
  ];
}

function formatSuggestion(translator: Translator, item: ItemOf<'samePart'>): [string, string] {
  const { t } = translator;
  const { files, models, replaces, copies, no, parts, version } = item;
  const count = files.length;
  if (version === null && replaces === null) {
    const text = t('attention.samePart.plates', { count });
    const names = distinct(models.map(translator.modelName));
    return [t('attention.titles.samePart'), joinFacts(text, formatNames(translator, names))];
  }
  const sentences = [
    no.length === 0 && parts.length === 1 && t('attention.samePart.replaced', { count }),
    copies > 0 && t('attention.samePart.copies', { count: copies }),
    copies === 0 && replaces !== null && t('attention.samePart.replaces', { count, name: replaces }),
    version && version.oldParts > 0 && t('attention.samePart.oldParts', { count: version.oldParts }),
  ];
  return [t('attention.titles.revision'), sentences.filter(Boolean).join(' ')];
}
