import { useRef, useState } from 'react';
import { InvitationLabel } from '../../../shared/contract/membership.ts';
import type { NewInvitation } from '../../../shared/contract/membership.ts';
import { BusyButton } from '../../parts/busy-button.tsx';
import { FormSaid } from '../../parts/form-said.tsx';
import { Modal } from '../../parts/modal.tsx';
import { Unfinished } from '../../forms/unfinished.tsx';
import { closeDialog, useDesk } from '../../store/desk.ts';
import { useWords } from '../../store/language.ts';
import { useManaging } from '../../store/manager-context.ts';
import { forgetTyped, useTyped } from '../../store/typed.ts';
import { MadeInvitation } from './made-invitation.tsx';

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
  const { t } = useWords();
  // An invitation is a secret and is never persisted, even across a reload.
  const [made, setMade] = useState<NewInvitation | null>(null);
  return (
    <Modal
      title={t('shop.add.title')}
      // Once it is created, lead with what the invitation grants.
      description={t(made === null ? 'shop.add.description' : 'shop.add.once')}
      onClose={closeDialog}
    >
      {made === null ? <Make onMade={setMade} /> : <MadeInvitation invitation={made} />}
    </Modal>
  );
}

function Make({ onMade }: Readonly<{ onMade: (made: NewInvitation) => void }>) {
  const { t } = useWords();
  const { busy, sentence, manage } = useManaging();
  const [{ label, uses, hours }, type] = useTyped({ label: '', uses: '1', hours: '24' });
  const [dialog] = useState(() => useDesk.getState().dialog);
  const field = useRef<HTMLInputElement>(null);
  const named = InvitationLabel.safeParse(label);
  const make = async () => {
    if (!named.success) {
      field.current?.focus();
      return;
    }
    const answer = await manage({
      action: 'invite',
      kind: 'invitation',
      label: named.data,
      uses: uses === 'any' ? null : Number(uses),
      hours: Number(hours),
    });
    // The user may have closed this dialog and opened another in the meantime.
    if (!answer.ok || answer.invitation === null || useDesk.getState().dialog !== dialog) return;
    forgetTyped();
    onMade(answer.invitation);
  };
  return (
    <form
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        if (!busy) void make();
      }}
    >
      <Unfinished />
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
            aria-invalid={!named.success}
            aria-describedby="invite-label-below"
            onChange={(event) => type({ label: event.target.value })}
          />
          <p id="invite-label-below" className={named.success ? 'hint' : 'field-error'}>
            {t(named.success ? 'shop.add.labelHint' : 'shop.add.labelStrange')}
          </p>
        </div>
        <div className="field" data-width={3}>
          <label htmlFor="invite-uses">{t('shop.add.uses')}</label>
          <select
            id="invite-uses"
            name="uses"
            value={uses}
            onChange={(event) => type({ uses: event.target.value })}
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
            onChange={(event) => type({ hours: event.target.value })}
          >
            {HOURS.map(([count, span]) => (
              <option key={count} value={count}>
                {t(`shop.add.${span}`)}
              </option>
            ))}
          </select>
        </div>
      </fieldset>
      <FormSaid sentence={sentence} />
      <footer className="modal-foot">
        <BusyButton busy={false} onClick={closeDialog}>
          {t('shop.cancel')}
        </BusyButton>
        <BusyButton type="submit" kind="primary" busy={busy}>
          {t('shop.add.submit')}
        </BusyButton>
      </footer>
    </form>
  );
}
