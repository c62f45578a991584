/** Builds the deep link that opens PrintRaft with the invitation prefilled. */
export const invitationLink = (invitation: string): string => `printraft://join/${invitation}`;
