/** Onboarding: creating or joining a shop. */
export const onboarding = {
  title: 'Welcome to PrintRaft',
  name: {
    label: 'This computer’s name',
    hint: 'What the other computers call it. You can change it later.',
    invalid: 'Use up to 80 letters, digits or symbols.',
  },
  discovered: {
    title: 'Shops on this network',
    searching: 'Searching… Check that PrintRaft is running on another computer on this network.',
    join: 'Join',
    joinShop: 'Join {{shop}}',
    more: '{{names}} and {{count}} more',
    from_one: '1 computer found at {{host}}',
    from_other: '{{count}} computers found, one at {{host}}',
  },
  create: {
    label: 'Shop name',
    hint: 'One computer is enough. Others can join later.',
    unnamed: 'My shop',
    submit: 'Start a new shop',
  },
  join: { question: 'Already have a shop on another computer?', open: 'Join one' },
  invitation: {
    label: 'Invitation',
    hint: 'Create one in the shop, under Settings > Computers. You can paste the whole message.',
    submit: 'Use invitation',
    none: 'No invitation found in this text. Invitations start with "PR1-".',
    received: 'Invitation received. Choose "Use invitation" to join.',
    missingFromLink: 'The link does not contain an invitation. Invitations start with "PR1-".',
  },
  address: {
    label: 'Address of one of its computers',
    hint: 'Shop not listed? Settings > Computers shows the addresses.',
    submit: 'Connect',
    invalid: 'Enter an address like 192.168.1.7 or cnc-pc:7100.',
  },
  joining: {
    title: 'Joining',
    same: 'Codes match',
    back: 'Back',
    cancel: 'Cancel',
    digits: 'Verification code {{digits}}',
    waiting: 'Waiting for approval on {{member}}.',
    compare:
      'Check that {{member}} shows the same code, then approve there and confirm here. If the codes differ, cancel: someone may be intercepting the connection.',
  },
  former: {
    title: 'No longer in the shop',
    shopContinues:
      'The shop continues without this computer. Its local data is still here and will be archived when you start over.',
    ask: 'Start over…',
    startOver: 'Start over',
    description:
      'The old shop’s data will be moved to a separate folder. Nothing is deleted. You can then join a shop or create a new one.',
    submit: 'Archive and start over',
  },
} as const;
