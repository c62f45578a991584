import { SlidersHorizontal } from 'lucide-react';
import { useController } from 'react-hook-form';
import { z } from 'zod';
import { formatPaymentMethod } from '#shared/attention/store-messages.ts';
import { settingsFields } from '#shared/domain/settings/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { CheckBox } from '../../components/check-box.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { formSchema, formValues } from '../../components/forms/entity-form.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useShopSettings } from '../../store/replica/replica-store.ts';

const FIELDS = { leadDays: settingsFields.leadDays };
const ANSWER_LISTS = ['ignoredSkus', 'ignoredOptions', 'methodsPrintedUnpaid', 'methodsPaidFirst'] as const;
type AnswerList = (typeof ANSWER_LISTS)[number];

/** A list's field holds the answers that are unticked, one on each line, so an answer given meanwhile is kept. */
const linesOf = (text: string) => text.split('\n').filter(Boolean);
const Unticked = z.string().transform(linesOf);

const SCHEMA = formSchema(FIELDS, '.').extend({
  ignoredSkus: Unticked,
  ignoredOptions: Unticked,
  methodsPrintedUnpaid: Unticked,
  methodsPaidFirst: Unticked,
  cartField: z.string().trim().max(255),
});

export function OrderSettingsButton() {
  const { t } = useTranslator();
  return (
    <DialogButton needs="settings.edit" dialog={{ form: 'orders.settings' }}>
      <SlidersHorizontal size={15} />
      {t('optionScreens.settings.title')}
    </DialogButton>
  );
}

export function OrderSettingsForm() {
  const { t } = useTranslator();
  const settings = useShopSettings();
  const hasCart = useReplica(({ tables }) => tables.stores.values().some(({ kind }) => kind === 'shopify'));
  return (
    <CommandForm
      edits
      title={t('optionScreens.settings.title')}
      submit={t('settings.shop.save')}
      schema={SCHEMA}
      defaults={{
        ...formValues(FIELDS, '.', settings),
        ...Object.fromEntries(ANSWER_LISTS.map((list) => [list, ''])),
        cartField: '',
      }}
      command={({ leadDays, cartField, ...unticked }, changed) => {
        const kept = (list: AnswerList) =>
          settings[list].filter((answer) => !unticked[list].includes(answer));
        return {
          type: 'settings.edit',
          ...pickChanged({ leadDays }, changed),
          ...Object.fromEntries(ANSWER_LISTS.filter(changed).map((list) => [list, kept(list)])),
          ...(cartField !== '' && { ignoredOptions: distinct([...kept('ignoredOptions'), cartField]) }),
        };
      }}
    >
      <TextField
        name="leadDays"
        label={t('optionScreens.settings.leadDays')}
        hint={t('optionScreens.settings.hints.leadDays')}
        numeric
      />
      {ANSWER_LISTS.some((list) => settings[list].length > 0) && (
        <p className="material-note hint">{t('optionScreens.settings.answers')}</p>
      )}
      {ANSWER_LISTS.map((list) => (
        <PastAnswers key={list} list={list} answers={settings[list]} />
      ))}
      {hasCart && (
        <TextField
          name="cartField"
          label={t('optionScreens.settings.cartField')}
          hint={t('optionScreens.settings.hints.cartField')}
        />
      )}
    </CommandForm>
  );
}

function PastAnswers({ list, answers }: Readonly<{ list: AnswerList; answers: readonly string[] }>) {
  const translator = useTranslator();
  const { field } = useController<Values>({ name: list });
  const unticked = linesOf(field.value);
  const tick = (answer: string, isTicked: boolean) =>
    field.onChange(
      (isTicked ? unticked.filter((other) => other !== answer) : [...unticked, answer]).join('\n'),
    );
  if (answers.length === 0) return null;
  return (
    <fieldset className="past-answers">
      <legend>{translator.t(`optionScreens.settings.${list}`)}</legend>
      {answers.map((answer) => (
        <CheckBox
          key={answer}
          label={list.startsWith('methods') ? formatPaymentMethod(translator, answer) : answer}
          checked={!unticked.includes(answer)}
          onChange={(isTicked) => tick(answer, isTicked)}
        />
      ))}
    </fieldset>
  );
}
