title: Peer-to-peer networking in 45 minutes
minutes: 45
module-covers: false
optional-slides: false
agenda:
  - plan: lecture
