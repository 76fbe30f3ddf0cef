export const strings = {
  invitation: 'Search for a run that the checks missed. It earns no points.',
  again: 'Search again',
  more: 'Try other runs',
  showFailure: 'Show the failure',
  back: 'Back to results',
  outdated: 'That was before your last edit.',
  recheck: 'Check that the tasks still pass',
}
