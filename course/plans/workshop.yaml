title: Peer-to-peer networking, with a gossip lab
minutes: 120
module-covers: false
course-slides:
  - slide: agenda
    minutes: 0.5
    notes: |
      - **SAY** The first hour is one story in eight parts. We'll follow one computer from its first start until it receives a block safely. After a break, you'll build one of those parts yourself, so keep your laptop handy.
agenda:
  - plan: lecture
  - break: 10
  - module: 03-gossip
    title: Prepare for the lab
    only:
      - slide: ttl
        minutes: 2
        notes: |
          - **SAY** Your node has the block, and now you'll write the code that passes it on. You know two of the rules: forward only the first copy, and only to a few peers. The third is a hop limit, called the time to live, or **TTL**.
          - **CLICK** Next follows one rumor. Each peer subtracts one, and a peer that receives a TTL of 1 doesn't forward.
          - **CLICK** Next shows the whole network with a TTL of 3, which leaves the distant peers out.
          - **CLICK** Next raises it to 10, which reaches everyone.
      - slide: lab-intro
        minutes: 2
        notes: |
          - **SAY** You edit one file, and the checks run it on every node of a simulated network. Start with the core tasks. To **deliver** a rumor is to hand it to your own application, exactly once.
          - **SAY** If you finish early, the stretch tasks add **repair**: peers announce what they have, and others reply with what they want.
          - **SAY** Before you start, write down your three guesses. We'll check them at the end.
  - lab: 03-gossip
    minutes: 37
    notes: |
      - **SAY** Make the first failing task pass, and then the next. If you're stuck, take a hint, or press “Ask for help”. In the terminal, that's the question mark.
      - **SEE** With `--share`, the lab board opens here and shows who is stuck. Common mistakes are echoing a rumor to its sender, delivering it twice, and an off-by-one TTL.
      - **CLICK** “Show this bug” projects the most common one. Near the end, ask a volunteer to press “Send to presenter”, under “Ask for help”.
  - module: 03-gossip
    title: Run your code
    only:
      - slide: lab-demo
        minutes: 4
        notes: |
          - **SAY** This is the network from slide #fanout, but now every peer runs the lab's code.
          - **CLICK** If a volunteer sent code, press C and select it under “More”. Otherwise, the slide runs your own lab file, and nothing spreads unless you've solved it.
          - **CLICK** Next plays that code, and Next again plays the finished protocol beside it.
          - **SAY** Now check your guesses. Among 1,000 peers, a fanout of 1 misses nearly everyone, 2 misses about 20%, and 3 about 6%. That's why real networks add repair.
