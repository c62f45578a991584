import { useRef, useState } from 'react';
import { InvitationLabel, type NewInvitation } from '#shared/contract/membership.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { FormError } from '../../../components/forms/form-error.tsx';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { DraftPrompt } from '../../../components/forms/draft-prompt.tsx';
import { closeDialog, useUiStore } from '../../../store/ui-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useMembershipAction } from '../../../store/membership/membership-context.ts';
import { clearDraftFields, useDraftFields } from '../../../store/drafts/draft-fields.ts';
import { ShareInvitation } from './share-invitation.tsx';

/** Invitation lifetimes in hours, with their message keys. */
const HOURS = [
  [1, 'hour'],
  [24, 'day'],
  [24 * 7, 'week'],
  [24 * 30, 'month'],
] as const;
const USES = ['1', '2', '5', '10', 'any'] as const;

/** Dialog that creates an invitation for another computer. */
export function AddWorkstation() {
  const { t } = useTranslator();
  // An invitation is a secret and is never persisted, even across a reload.
  const [invitation, setInvitation] = useState<NewInvitation | null>(null);
  return (
    <Modal
      title={t('shop.add.title')}
      // Once it is created, lead with what the invitation grants.
      description={t(invitation === null ? 'shop.add.description' : 'shop.add.once')}
      onClose={closeDialog}
    >
      {invitation === null ? (
        <InvitationForm onCreated={setInvitation} />
      ) : (
        <ShareInvitation invitation={invitation} />
      )}
    </Modal>
  );
}

function InvitationForm({ onCreated }: Readonly<{ onCreated: (invitation: NewInvitation) => void }>) {
  const { t } = useTranslator();
  const { busy, errorMessage, manage } = useMembershipAction();
  const [{ label, uses, hours }, update] = useDraftFields({ label: '', uses: '1', hours: '24' });
  const [dialog] = useState(() => useUiStore.getState().dialog);
  const field = useRef<HTMLInputElement>(null);
  const parsedLabel = InvitationLabel.safeParse(label);
  const create = async () => {
    if (!parsedLabel.success) {
      field.current?.focus();
      return;
    }
    const result = await manage({
      action: 'invite',
      kind: 'invitation',
      label: parsedLabel.data,
      uses: uses === 'any' ? null : Number(uses),
      hours: Number(hours),
    });
    // The user may have closed this dialog and opened another in the meantime.
    if (!result.ok || result.invitation === null || useUiStore.getState().dialog !== dialog) return;
    clearDraftFields();
    onCreated(result.invitation);
  };
  return (
    <form
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        if (!busy) void create();
      }}
    >
      <DraftPrompt />
      <fieldset className="fields">
        <div className="field">
          <label htmlFor="invite-label">{t('shop.add.label')}</label>
          <input
            ref={field}
            id="invite-label"
            name="label"
            type="text"
            maxLength={80}
            autoComplete="off"
            value={label}
            aria-invalid={!parsedLabel.success}
            aria-describedby="invite-label-below"
            onChange={(event) => update({ label: event.target.value })}
          />
          <p id="invite-label-below" className={parsedLabel.success ? 'hint' : 'field-error'}>
            {t(parsedLabel.success ? 'shop.add.labelHint' : 'shop.add.labelControls')}
          </p>
        </div>
        <div className="field" data-width={3}>
          <label htmlFor="invite-uses">{t('shop.add.uses')}</label>
          <select
            id="invite-uses"
            name="uses"
            value={uses}
            onChange={(event) => update({ uses: event.target.value })}
          >
            {USES.map((count) => (
              <option key={count} value={count}>
                {count === 'any' ? t('shop.add.any') : count}
              </option>
            ))}
          </select>
        </div>
        <div className="field" data-width={3}>
          <label htmlFor="invite-hours">{t('shop.add.hours')}</label>
          <select
            id="invite-hours"
            name="hours"
            value={hours}
            onChange={(event) => update({ hours: event.target.value })}
          >
            {HOURS.map(([count, span]) => (
              <option key={count} value={count}>
                {t(`shop.add.${span}`)}
              </option>
            ))}
          </select>
        </div>
      </fieldset>
      <FormError message={errorMessage} />
      <footer className="modal-foot">
        <CloseButton />
        <BusyButton type="submit" kind="primary" busy={busy}>
          {t('shop.add.submit')}
        </BusyButton>
      </footer>
    </form>
  );
}
