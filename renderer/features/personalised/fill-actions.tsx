/** What a personalised line waits for, and the buttons that give it its file. */
import { FileUp } from 'lucide-react';
import type { ItemOf } from '#shared/attention/item.ts';
import { onlineIn } from '#shared/attention/parts.ts';
import { formatFillState } from '#shared/contract/personalised-messages.ts';
import { isWithheld } from '#shared/domain/catalogue/option-schema.ts';
import type { Order } from '#shared/domain/model.ts';
import { ownItems } from '#shared/domain/orders/own-parts.ts';
import { neededParts, type OrderLine } from '#shared/domain/orders/schema.ts';
import { awaitsFile, type Part } from '#shared/domain/parts/schema.ts';
import type { FillState } from '#shared/domain/templates/schema.ts';
import { fillState } from '#shared/domain/templates/tasks.ts';
import { Allowed } from '../../components/allowed.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { settingsHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { partHref } from '../files/parts.ts';
import { usePickFiles } from '../files/uploads/file-picker.tsx';
import { CommandButton } from '../today/buttons.tsx';
import { type FillTarget, takesFile, targetOfPart, zoneOf } from './fill-target.ts';

type TargetProps = Readonly<{ target: FillTarget }>;

function PickFile({ target, replaces = false }: TargetProps & Readonly<{ replaces?: boolean }>) {
  const { t } = useTranslator();
  const pickFiles = usePickFiles();
  return (
    <Allowed needs="jobs.manage">
      <button type="button" className="button" onClick={() => pickFiles(target)}>
        <FileUp size={15} />
        {t(replaces ? 'personalised.replaceFile' : 'personalised.addFile')}
      </button>
    </Allowed>
  );
}

function StartAgain({ target: { order, line, own }, label }: TargetProps & Readonly<{ label: string }>) {
  return (
    <CommandButton
      needs="jobs.manage"
      command={{ type: 'order.fill', id: order, line, part: own, fileId: null }}
    >
      {label}
    </CommandButton>
  );
}

function EditOrder({ target }: TargetProps) {
  return (
    <DialogButton needs="order.edit" dialog={{ form: 'order.edit', id: target.order }}>
      {useTranslator().t('personalised.editOrder')}
    </DialogButton>
  );
}

/** The ways to another model, for a personalised part whose model looks wrong. */
export function FixModel({ part }: Readonly<{ part: Part }>) {
  const target = targetOfPart({ orders: useReplica(({ tables }) => tables.orders) }, part);
  if (target === undefined) return null;
  return (
    <>
      <EditOrder target={target} />
      <PickFile target={target} replaces />
    </>
  );
}

/** For a text that the store turns out not to have, such as an optional second line. */
function LeaveOut({ target, option }: TargetProps & Readonly<{ option: string }>) {
  const { t } = useTranslator();
  const lines = useRecord('orders', target.order)?.lines.map(({ id, quantity, values }) => ({
    id,
    quantity,
    ...(id === target.line && {
      values: values.filter((given) => !isWithheld(given) || given.option !== option),
    }),
  }));
  return (
    <CommandButton needs="order.edit" command={{ type: 'order.edit', id: target.order, lines }}>
      {t('personalised.leaveOut', { option })}
    </CommandButton>
  );
}

/** The problems that come from the product, and those that come from what the buyer typed. */
const OF_PRODUCT = [
  'changed',
  'unbound',
  'noParameter',
  'notNumber',
  'notSwitch',
  'outOfRange',
  'notListed',
  'unfilled',
  'ignored',
];
const OF_TEXT = ['empty', 'withheld', 'control', 'tooLong', 'glyph', 'direction', 'template'];
const OF_TEMPLATE = ['readsFile', 'lacksFile', 'noZip', 'font', 'emptyColour', 'wholeColour'];

type FillFixProps = TargetProps & Readonly<{ state: FillState; product: string | null }>;

function FillFix({ target, state, product }: FillFixProps) {
  const { t } = useTranslator();
  const template = useRecord('parts', target.own ?? null)?.personal?.of;
  if (state.code === 'noProgram')
    return (
      <a className="button" href={settingsHref('slicing')}>
        {t('personalised.setUp')}
      </a>
    );
  if (!('problem' in state)) return null;
  const cause = 'fault' in state.problem ? state.problem.fault : state.problem.code;
  if (OF_PRODUCT.includes(cause) && product !== null)
    return (
      <DialogButton needs="product.edit" dialog={{ form: 'product.edit', id: product }}>
        {t('personalised.editProduct')}
      </DialogButton>
    );
  return (
    <>
      {OF_TEXT.includes(cause) && <EditOrder target={target} />}
      {OF_TEMPLATE.includes(cause) && template && (
        <a className="button" href={partHref(template)}>
          {t('personalised.template.open')}
        </a>
      )}
      {state.code === 'badValue' && cause === 'withheld' && (
        <LeaveOut target={target} option={state.problem.option} />
      )}
      {state.code === 'failed' && <StartAgain target={target} label={t('jobs.history.tryAgain')} />}
    </>
  );
}

export const targetOfItem = ({ subject, line, part }: ItemOf<'toFill'>): FillTarget => ({
  order: subject.id,
  line,
  own: part.id,
});

/** The buttons of a row on Today. */
export function ToFillAction({ item }: Readonly<{ item: ItemOf<'toFill'> }>) {
  const target = targetOfItem(item);
  return item.state.code === 'rendering' ? null : (
    <>
      <FillFix target={target} state={item.state} product={item.product} />
      <PickFile target={target} />
    </>
  );
}

/** Goes below a line's name on its order's page. */
export function LineFiles({ order, line }: Readonly<{ order: Order; line: OrderLine }>) {
  const translator = useTranslator();
  const shop = useReplica(({ tables }) => tables);
  const isOnline = onlineIn(useReplica(({ health }) => health));
  if (!takesFile(shop, order, line)) return null;
  const own = ownItems(shop, order.items, line);
  if (own.length === 0)
    return (
      <div className="line-files">
        <PickFile target={{ order: order.id, line: line.id }} />
      </div>
    );
  return own.map(({ item, part }) => {
    if (neededParts(order, item) <= 0) return null;
    const target = { order: order.id, line: line.id, own: part.id };
    const state = awaitsFile(part) ? fillState(shop, { order, line, item, part }, isOnline) : null;
    const words = [own.length > 1 && item.name, state && formatFillState(translator, state)].filter(Boolean);
    return (
      <div key={part.id} className="line-files" data-drop={zoneOf(target)}>
        {words.length > 0 && <p className="muted">{words.join(': ')}</p>}
        {state && <FillFix target={target} state={state} product={line.product} />}
        {!state && shop.parts.get(part.personal?.of)?.template && (
          <StartAgain target={target} label={translator.t('personalised.makeAgain')} />
        )}
        <PickFile target={target} replaces={state === null} />
      </div>
    );
  });
}
