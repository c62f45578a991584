import { formatAddress } from '#shared/contract/address.ts';
import type { Member } from '#shared/contract/health.ts';
import { closeDialog } from '../../../store/ui-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../../store/replica/replica-store.ts';
import { useDraftFields } from '../../../store/drafts/draft-fields.ts';
import { checkAddress, checkName } from '../../onboarding/format-onboarding.ts';
import { selectedOrFirst } from '../format-membership.ts';
import { ActionDialog } from './action-dialog.tsx';
import { printersWithKeys } from './known-keys.ts';
import { countOnlyCopies } from './only-copies.ts';

type MemberProps = Readonly<{ member: Member }>;

/** Members that could replace the given one. */
export const replacementCandidates = ({ id }: Member, members: readonly Member[]): readonly Member[] =>
  members.filter((other) => other.id !== id && !other.leaving);

export function RenameMember({ member }: MemberProps) {
  const translator = useTranslator();
  const { t } = translator;
  const [{ name }, update] = useDraftFields({ name: member.name });
  const checked = checkName(translator, name, member.name);
  return (
    <ActionDialog
      title={t('shop.rename.title', { name: member.name })}
      description={t('shop.rename.description')}
      submit={t('shop.rename.submit')}
      action={checked.ok ? { action: 'rename', id: member.id, name: checked.value } : null}
      onClose={closeDialog}
    >
      <TextInput
        name="name"
        label={t('shop.rename.name')}
        text={name}
        error={checked.ok ? null : checked.message}
        onText={(text) => update({ name: text })}
      />
    </ActionDialog>
  );
}

export function FindMember({ member }: MemberProps) {
  const translator = useTranslator();
  const { t } = translator;
  // The new address is usually similar to the old one.
  const [{ address }, update] = useDraftFields({
    address: member.peerAddress === null ? '' : formatAddress(member.peerAddress),
  });
  const checked = checkAddress(translator, address);
  return (
    <ActionDialog
      title={t('shop.find.title', { name: member.name })}
      description={t('shop.find.description')}
      submit={t('shop.find.submit')}
      action={checked.ok ? { action: 'find', id: member.id, address: checked.value } : null}
      onClose={closeDialog}
    >
      <TextInput
        name="address"
        label={t('shop.find.address')}
        text={address}
        error={checked.ok ? null : checked.message}
        onText={(text) => update({ address: text })}
      />
    </ActionDialog>
  );
}

type TextInputProps = Readonly<{
  name: string;
  label: string;
  text: string;
  /** Validation error, or null. */
  error: string | null;
  onText: (text: string) => void;
}>;

function TextInput({ name, label, text, error, onText }: TextInputProps) {
  const id = `member-${name}`;
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        name={name}
        type="text"
        autoComplete="off"
        spellCheck={false}
        value={text}
        aria-invalid={error !== null}
        aria-describedby={error === null ? undefined : `${id}-below`}
        onChange={(event) => onText(event.target.value)}
      />
      {error !== null && (
        <p id={`${id}-below`} className="field-error">
          {error}
        </p>
      )}
    </div>
  );
}

/**
 * Appends what leaves with a workstation: the only copy of any file, and the printers' keys.
 * @param id defaults to this workstation
 */
function useLossWarning(description: string, id?: string): string {
  const { t, andList } = useTranslator();
  const names = printersWithKeys(useTable('printers').values());
  const count = useReplica(({ tables, health }) =>
    health === null ? 0 : countOnlyCopies(tables.files, health.members, id ?? health.details.node),
  );
  return [
    description,
    ...(count > 0 ? [t('shop.onlyCopies', { count })] : []),
    ...(names.length > 0 ? [t('shop.knownKeys', { names: andList(names) })] : []),
  ].join(' ');
}

export function RemoveMember({ member }: MemberProps) {
  const { t } = useTranslator();
  const description = useLossWarning(t('shop.remove.description'), member.id);
  return (
    <ActionDialog
      title={t('shop.remove.title', { name: member.name })}
      description={description}
      submit={t('shop.remove.submit')}
      danger
      action={{ action: 'remove', id: member.id }}
      onClose={closeDialog}
    />
  );
}

export function LeaveShopDialog() {
  const { t } = useTranslator();
  const description = useLossWarning(t('shop.leave.description'));
  return (
    <ActionDialog
      title={t('shop.leave.title')}
      description={description}
      submit={t('shop.leave.submit')}
      danger
      action={{ action: 'leave' }}
      onClose={closeDialog}
    />
  );
}

export function ReplaceMember({ member, members }: MemberProps & Readonly<{ members: readonly Member[] }>) {
  const others = replacementCandidates(member, members);
  const { t } = useTranslator();
  const description = useLossWarning(t('shop.replace.description'), member.id);
  const [values, update] = useDraftFields({ by: others[0]?.id ?? '' });
  const by = selectedOrFirst(others, values.by);
  return (
    <ActionDialog
      title={t('shop.replace.title', { name: member.name })}
      description={description}
      submit={t('shop.replace.submit')}
      danger
      action={by === '' ? null : { action: 'replace', id: member.id, by }}
      onClose={closeDialog}
    >
      <div className="field">
        <label htmlFor="member-by">{t('shop.replace.by')}</label>
        <select id="member-by" name="by" value={by} onChange={(event) => update({ by: event.target.value })}>
          {others.map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </select>
      </div>
    </ActionDialog>
  );
}
