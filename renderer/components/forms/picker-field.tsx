/** Picks one of many records from a searchable list. */
import { Command } from 'cmdk';
import { Check, ChevronDown, Search } from 'lucide-react';
import { Popover } from 'radix-ui';
import { useId, useMemo, useState } from 'react';
import { useController } from 'react-hook-form';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { hasTouchScreen } from '../modal.tsx';
import { Field, type FieldProps, useFieldError } from './fields.tsx';
import { type PickerOption, pickerRows } from './picker-rows.ts';

export type PickerProps = FieldProps &
  Readonly<{
    /** The values to offer, best first. It is called only while the list is shown. */
    values: () => readonly string[];
    /**
     * Describes a value. It must also handle one that is chosen but no longer offered, so that the shop can refuse it.
     */
    describe: (value: string) => PickerOption;
    /** Called when the user picks an option, but not when a draft is restored. */
    onPick?: (value: string) => void;
    /** For a field added after the form was initialised. */
    defaultValue?: string;
  }>;

const MAX_ROWS = 150;
/** cmdk takes an empty value for no selection, and then selects the first row. */
const toItem = (value: string) => `=${value}`;
const fromItem = (item: string) => item.slice(1);

function useChoice({ name, defaultValue, onPick }: PickerProps) {
  const { field } = useController<Partial<Record<string, string>>>({ name, defaultValue });
  const choose = (value: string) => {
    field.onChange(value);
    onPick?.(value);
  };
  return { chosen: field.value ?? '', choose, register: field.ref };
}

/** A field that opens the list. */
export function PickerField(props: PickerProps) {
  const { chosen, choose, register } = useChoice(props);
  const [isOpen, setOpen] = useState(false);
  const [highlighted, setHighlighted] = useState('');
  const { name, label, describe } = props;
  const open = (next: boolean) => {
    setHighlighted(chosen);
    setOpen(next);
  };
  return (
    <Field {...props}>
      {(control) => (
        <Popover.Root modal open={isOpen} onOpenChange={open}>
          <Popover.Trigger
            {...control}
            ref={register}
            role="combobox"
            className="picker-trigger"
            name={name}
            value={chosen}
          >
            <Option option={describe(chosen)} />
            <ChevronDown size={15} />
          </Popover.Trigger>
          <Popover.Portal>
            <Popover.Content
              className="picker-popover"
              aria-label={label}
              align="start"
              sideOffset={4}
              collisionPadding={8}
              onOpenAutoFocus={(event) => hasTouchScreen() && event.preventDefault()}
            >
              <List
                {...props}
                chosen={chosen}
                highlighted={highlighted}
                onHighlight={setHighlighted}
                onSelect={(value) => {
                  setOpen(false);
                  if (value !== chosen) choose(value);
                }}
              />
            </Popover.Content>
          </Popover.Portal>
        </Popover.Root>
      )}
    </Field>
  );
}

/** The list itself, for a dialog that is about this choice. The highlighted row is the choice, and Enter submits it. */
export function PickerList(props: PickerProps) {
  const { chosen, choose, register } = useChoice(props);
  const error = useFieldError(props.name, true);
  const errorId = useId();
  return (
    <div className="field picker-inline">
      <span aria-hidden>{props.label}</span>
      <List
        {...props}
        chosen={chosen}
        highlighted={chosen}
        onHighlight={choose}
        inline={{ register, errorId: error === undefined ? undefined : errorId }}
      />
      {error !== undefined && (
        <p id={errorId} className="field-error">
          {error}
        </p>
      )}
    </div>
  );
}

type ListProps = PickerProps &
  Readonly<{
    chosen: string;
    highlighted: string;
    onHighlight: (value: string) => void;
    onSelect?: (value: string) => void;
    inline?: Readonly<{ register: (input: HTMLInputElement | null) => void; errorId: string | undefined }>;
  }>;

function List({ label, values, describe, chosen, highlighted, onHighlight, onSelect, inline }: ListProps) {
  const { t } = useTranslator();
  const [search, setSearch] = useState('');
  const offered = useMemo(() => values().map(describe), [values, describe]);
  const isListed = chosen === '' || offered.some(({ value }) => value === chosen);
  const all = pickerRows(isListed ? offered : [describe(chosen), ...offered], search);
  const rows = all.filter((option, position) => position < MAX_ROWS || option.value === chosen);
  return (
    <Command
      className="picker"
      label={label}
      shouldFilter={false}
      vimBindings={false}
      disablePointerSelection={inline !== undefined}
      value={toItem(highlighted)}
      onValueChange={(item) => onHighlight(fromItem(item))}
      onKeyDown={({ key, currentTarget }) => {
        if (inline && key === 'Enter') currentTarget.closest('form')?.requestSubmit();
      }}
    >
      <div className="search">
        <Search size={15} />
        <Command.Input
          ref={inline?.register}
          value={search}
          onValueChange={setSearch}
          placeholder={t('tasks.picker.search')}
          aria-invalid={inline?.errorId !== undefined}
          aria-describedby={inline?.errorId}
        />
      </div>
      <Command.List label={t('tasks.picker.results')} hidden={rows.length === 0}>
        {rows.map((option) => (
          <Command.Item
            key={option.value}
            value={toItem(option.value)}
            onSelect={() => onSelect?.(option.value)}
          >
            <Option option={option} />
            <Check size={15} className="picker-check" data-chosen={option.value === chosen} />
          </Command.Item>
        ))}
      </Command.List>
      <p role="status" className="picker-note">
        {rows.length === 0 && t('tasks.picker.none')}
        {all.length > rows.length && t('tasks.picker.more', { count: all.length - rows.length })}
      </p>
    </Command>
  );
}

function Option({ option }: Readonly<{ option: PickerOption }>) {
  const { icon, title, detail, amount } = option;
  return (
    <>
      {icon}
      <span className="picker-text" title={title}>
        <span className="wrap">{title}</span>
        {detail && <span className="wrap picker-detail">{detail}</span>}
      </span>
      {amount && <span className="picker-amount">{amount}</span>}
    </>
  );
}
