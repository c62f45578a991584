import { useEffect } from 'react';
import { dialog } from '../../components/define-dialog.tsx';
import { useReplica } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';

/** Onboarding is a page, but it keeps its draft as a dialog does. */
export const ONBOARDING_DIALOGS = {
  'shop.enter': { ...dialog(DiscardOnboardingDraft, {}), needsRecords: false },
};

/** Discards the onboarding draft once this workstation is in a shop. */
function DiscardOnboardingDraft() {
  const hasJoined = useReplica(({ health }) => health !== null && health.mode !== 'noShop');
  useEffect(() => {
    if (hasJoined) closeDialog();
  }, [hasJoined]);
  return null;
}
