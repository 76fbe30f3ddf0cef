# The notes are a script. A term is bold where it's defined, and no required slide depends on an optional one.
title: Peer-to-peer networking in one hour
minutes: 60
module-covers: false
course-slides:
  - slide: cover
    minutes: 0.5
    notes: |
      - **SAY** You start a blockchain's software, and blocks begin to arrive. Who sent them, and why should you believe them? You need no networking background today. Every demo is a live simulation.
      - **CLICK** If a QR code is showing, let people scan it, so that they can vote.
  - slide: agenda
    minutes: 0.5
    notes: |
      - **SAY** This is one story in eight parts. First, we'll ask why a blockchain has no server. Then we'll follow one computer through seven jobs, from finding **peers**, other computers to talk to, until it receives a block safely. Each solution will hand us the next problem.
  - slide: end
    minutes: 2
    notes: |
      - **SAY** Thank you. Which of the seven jobs would you check first on your own node? And what questions do you have?
      - **CLICK** If people joined by phone, remind them to save their summary before you stop the slides.
agenda:
  - module: 01-centralized-vs-decentralized
    title: Why do without a server?
    only:
      - slide: your-node
        minutes: 1
        optional: false
        notes: |
          - **SAY** On the left is your **node**: one running copy of a blockchain's software, started a second ago. On the right, another node, the **producer**, has just made a block.
          - **SAY** We want that block in the dashed box. The trip normally takes seconds, but we'll slow it down, and fill in these seven jobs. The first is to find **peers**, other nodes to connect to.
          - **ASK** A web developer would download it from a server and go home. Why don't we? Take two answers.
      - slide: peer-roles
        minutes: 1
        notes: |
          - **SAY** Here are both designs. Dashed arrows are requests, and solid ones are responses. **Client-server** is centralized: the **clients** all ask the same machine, and its owner decides who gets an answer.
          - **SAY** **Peer-to-peer** is decentralized: every node both asks and answers. The few nodes that you're connected to are your **peers**, or neighbors. A wallet that only asks, such as a **light client**, isn't one.
          - **SAY** Most apps that you've built are on the left, because they reach the chain through one provider's server. The right side looks like more work. Let's break both, and see what it buys.
      - slide: server-or-peers
        minutes: 1.5
        optional: false
        notes: |
          - **SAY** File sharing tried both first. Each dot is a user who searches for files. The server keeps the **index**, the list of who has what. We'll switch off the busiest machine.
          - **CLICK** Next stops the server. 0% of searches succeed, although every user and file is still online. That's a **single point of failure**.
          - **CLICK** Next runs without an index, so users ask their peers, who ask theirs. The busiest node fails, and 100% of searches still succeed.
          - **SAY** That's the gain: there's no machine to break, and no owner who can lock you out. There's a second gain, too: each user who uploads adds **bandwidth**, the capacity to move data. The music service Napster kept its index like the left side. In 2001, a court order against one company was enough to end it.
      - slide: client-diversity
        minutes: 1
        optional: false
        notes: |
          - **SAY** But a single point of failure can also hide in the software. In blockchains, **client** has a second meaning: the program that a node runs.
          - **SEE** At the top, everyone runs the same client, so one bug stops them all. At the bottom, the same bug stops a quarter.
          - **SAY** This has happened. In 2010, Skype was peer-to-peer, and half of its users ran the same version. A bug in that version took the network down for a day. That's why separate teams build Ethereum's clients from one specification. So much for the gains. What do they cost?
      - slide: latency-stretch
        minutes: 1.5
        optional: true
        notes: |
          - **SAY** One cost is **latency**, the time that a message takes to arrive. It travels over **links**, the connections between peers, and each step is a **hop**.
          - **ASK** You and I are both in Europe, 11 milliseconds apart. How long will my message take to reach you?
          - **CLICK** Next plays a network where most peers are nearby. Europe has the message after 20 ms on average.
          - **CLICK** Next picks peers at random. Follow the numbers: overseas and back, for an average of 535 ms.
          - **CLICK** Next reveals the finding.
          - **SAY** We can't just drop the random links, because they hold the continents together. So a message usually takes longer than it would on a direct path.
      - slide: no-moderator
        minutes: 1
        optional: false
        notes: |
          - **SAY** Passing data from peer to peer costs time. Another cost is that there's no moderator. Each orange diamond is a copy of a malicious file. A server's owner deletes it once. A peer can delete only its own copy.
          - **SAY** The same goes for scams and illegal trade: whatever hinders a censor also hinders the police. A 2018 study found over 1,600 files in Bitcoin's blockchain, a few of them clearly objectionable, and no one can take them out.
          - **SAY** And since no one filters for you, your node has to **validate** every block, which means checking its signatures and rules itself.
      - slide: weakest-node
        minutes: 1
        optional: true
        notes: |
          - **ASK** If we double the number of nodes, can the chain process twice as many transactions?
          - **SAY** No, and that's the last cost. A **full node** validates every block, so adding nodes repeats the work instead of dividing it.
          - **SEE** With small blocks, everyone keeps up. With large ones, the weaker machines fall behind.
          - **SAY** One slow node doesn't slow the chain down. But the weakest hardware that you want to include limits the block size. Ignore that, and you're back to a few big servers.
  - module: 02-discovery
    title: Find peers
    only:
      - slide: your-node
        minutes: 1
        optional: false
        notes: |
          - **SAY** Suppose we accept those costs. With no server, your node's first job is to find peers.
          - **SAY** To **dial** a node, or open a connection to it, you need its **address**. That's an **IP address**, which names a machine, and a **port**, a number that names a program on it.
          - **SAY** So every client ships with the addresses of a few **bootnodes**, whose job is to introduce newcomers. Ours has just one.
          - **ASK** How would you get from one address to many?
      - slide: discovery-loop
        minutes: 1
        notes: |
          - **SAY** With a loop called **peer discovery**. Start at the top: connect to a node, and ask which nodes it knows. That's **peer exchange**. Save its answer in your **address book**, choose a few entries, and connect to those. Hello and get-peers are message names.
          - **SAY** You choose at random, so that everyone doesn't pile onto the same nodes, and an attacker can't predict your choice. You stop at a handful, because every connection costs memory and bandwidth. When a peer leaves, you go around again.
          - **SAY** Notice that these addresses are **unverified**: you took a stranger's word for them. That will come back to hurt us.
      - slide: one-bootnode
        minutes: 1.5
        notes: |
          - **SAY** Let's run that loop on 31 nodes that know only the bootnode.
          - **CLICK** Next follows one newcomer. Watch its address book fill, and then watch it dial.
          - **CLICK** Next shows the whole network, as the first nodes link up.
          - **CLICK** Next adds more newcomers.
          - **CLICK** Next finishes the run. All 31 have peers.
          - **ASK** Isn't the bootnode just a server again? What breaks if I switch it off now?
          - **SAY** Only joining. These nodes keep their peers. Newcomers would be stuck, which is why real networks run several. A node also saves its address book, so that it can restart without them.
  - module: 03-gossip
    title: Spread blocks
    only:
      - slide: your-node
        minutes: 0.5
        optional: false
        notes: |
          - **SAY** One job is done: your node has peers. But the producer can't connect to everyone, so the block is several **hops**, or connections, away. Each node has to pass it on. That's **gossip**. To how many peers should it go?
      - slide: flooding
        minutes: 1
        notes: |
          - **SAY** The simple answer is all of them, which is **flooding**. But the orange diamond is a **duplicate**: that neighbor already had the message.
          - **SAY** **Push gossip** saves traffic by picking a few neighbors at random. That number is the **fanout**. Either way, you forward only the first copy, or it would circle forever. That's **deduplication**.
          - **SAY** The message is called a **rumor**, and its first sender is the **publisher**. For us, they're the block and its producer. How low can the fanout go?
      - slide: predict-coverage
        minutes: 1.5
        notes: |
          - **SAY** Networks carry data in small units called **packets**, and sometimes lose one. Here, none is lost. Everyone who receives the rumor tells two neighbors. How many of the 60 get it?
          - **CLICK** Allow a minute for phones or hands. Next shows any phone votes, and then moves on.
      - slide: fanout
        minutes: 1.5
        notes: |
          - **SAY** The publisher is in the middle, and each ring is one hop.
          - **CLICK** Next plays fanout 1. The rumor dies out at 6 peers.
          - **CLICK** Next plays fanout 2, which you voted on. The answer is 54. Nothing failed, but no one happened to pick the rest.
          - **CLICK** Next plays fanout 3. It reaches all 60, with 121 duplicates.
          - **CLICK** Next reveals the finding.
          - **SAY** Gossip is fast because the number of senders multiplies at every hop. But near the end, almost everyone you pick already knows, so the last peers are the most expensive. Duplicates are the price of reliability.
          - **SAY** Ethereum's version of gossip, **GossipSub**, pushes to a few peers and tells others what it has, so that they can ask for anything they missed.
      - slide: validation
        minutes: 1
        optional: true
        notes: |
          - **SAY** Gossip works just as well for an attacker. Suppose it sends one forged block, and nodes forward it without checking. Sixty honest peers send three copies each, so one packet becomes 181.
          - **ASK** If the first peer validates it, it stops there. So why would anyone skip the check?
          - **SAY** Because it adds a delay at every hop. Pay it anyway: validate first, and then forward, or your node is working for the attacker.
  - module: 04-partitions
    title: Catch up after a split
    only:
      - slide: your-node
        minutes: 1
        optional: false
        notes: |
          - **SAY** Gossip has the block moving, and the blue nodes have it. But gossip needs a path, and now an undersea cable fails. That's a **network partition**.
          - **ASK** How would your node notice?
          - **SAY** It might not. If you lost a server, you'd get an error. Here, all of your peers still respond, so everything looks fine. And since nodes forward a block only once, gossip won't resend it when the cable is repaired. What happens to the side that missed it?
      - slide: fork-choice
        minutes: 2
        optional: true
        notes: |
          - **SAY** It builds its own history. Each square is a block, and the producers are **miners**, as in Bitcoin. Our block comes from the near side, which has more of them, and we're on the far side.
          - **CLICK** Next cuts the cable. The chain splits into two branches, which is a **fork**. The same coin pays Ana on one, and Ben on the other.
          - **CLICK** Next lets both grow.
          - **ASK** Ana and Ben can each show you a block. Who has been paid?
          - **CLICK** Next repairs the cable. Every node applies the same **fork choice** rule, which here is to take the longer chain. 8 blocks are discarded, along with Ben's payment. That's a **reorg**.
          - **CLICK** Next reveals the finding.
          - **SAY** Every node followed the rules, and Ben still lost his money. Some chains choose to stop during a partition instead. And it doesn't take a cable: in 2013, Bitcoin split because two versions disagreed about one block. Now our side needs the blocks that it never saw.
      - slide: one-copy
        minutes: 1.5
        optional: false
        notes: |
          - **SAY** To catch up, nodes ask their peers for what they missed. Each row is a peer, and each column is a piece of the data, such as a block.
          - **CLICK** Next plays our side before the repair. Everyone has the same gaps, so asking doesn't help.
          - **ASK** Would a peer with a full copy have to serve everyone?
          - **CLICK** Next gives just one peer a full copy, as if it had reached the other side. The others pass the green pieces on, until all 24 have everything.
          - **SAY** One full copy is enough, and even scattered pieces would do. You check each piece against its hash, so you needn't trust the sender. But a hash can't tell you whether a newer block exists. For that, you need at least one honest peer.
  - module: 05-eclipse
    title: Keep honest peers
    only:
      - slide: your-node
        minutes: 1
        optional: false
        notes: |
          - **SAY** The partition has healed, and the block is on our side. We only needed one honest peer. But do we have one?
          - **SAY** In an **eclipse attack**, one attacker runs all of your peers. It's a partition built just for you. The attacker can hide blocks, or show you a payment that the real chain never sees. Validation won't help, because it can't tell you what you didn't receive.
          - **SAY** Imagine running an exchange on that node. You see a deposit, you pay out, and the deposit never happened. So it matters how a node chooses its peers.
      - slide: address-table
        minutes: 1.5
        notes: |
          - **SAY** Here's how Bitcoin did it in 2015. Its address book is called **addrman**, for address manager, and has two tables.
          - **SAY** Peers gossip addresses as well as blocks. One that you've only been told about goes in the **new table**. After one successful connection, it moves to the **tried table**. That table is divided into **buckets** of limited size, so a new entry can **evict** an old one, or push it out.
          - **SAY** A connection that you dial is an **outbound connection**, and one that you accept is **inbound**. Anyone can dial you, so you rely on the outbound ones. The node has eight **slots** for them, and fills each with a random address from the tables. The idea is that anyone can make up an address, but no one can make up a successful connection. It sounds safe, so let's test it.
      - slide: predict-restart
        minutes: 1.5
        notes: |
          - **SAY** Say you run that 2015 node on a public server. It has eight honest peers, and strangers dial it too. You restart it for an upgrade. How many of its old peers does it get back?
          - **CLICK** Allow a minute for phones or hands. Next shows any phone votes, and then moves on.
      - slide: restart
        minutes: 1.5
        notes: |
          - **SAY** This is what the operator sees. Each dot in a bucket is an address in the tried table.
          - **CLICK** Next plays 20 minutes and the restart. All eight slots fill, and every peer responds.
          - **ASK** You're on call, and the dashboard shows eight peers. Is this node healthy?
          - **CLICK** Next shows who owns the addresses. Orange is the attacker. Pause.
          - **CLICK** Next reveals the finding.
          - **SAY** The answer is none. The node saved its tables, but not who its peers were. It drew eight addresses from scratch, and by then most of them were the attacker's. Our model is small, but the researcher Ethan Heilman and his colleagues showed this attack on real Bitcoin nodes. How did it get in?
      - slide: table-poisoning
        minutes: 1
        notes: |
          - **SAY** By **table poisoning**. The **threat model**, or what we assume the attacker can do, is modest: it just has many IP addresses.
          - **SAY** This is a sketch, so its counts differ from our run's. First, the attacker fills the new table with dead addresses, so dials from it fail. Second, it keeps dialing you, because in 2015 an inbound connection counted as tried. Third, it waits for a restart.
          - **ASK** It never broke any cryptography. Which step would you block, and how?
      - slide: ten-countermeasures
        minutes: 1.5
        notes: |
          - **SAY** Defend each step. First, ignore **floods** of addresses, meaning long lists that you didn't ask for.
          - **SAY** Second, use **test-before-evict**: dial an old entry before you replace it, and keep it if it answers. **Feeler connections** are short test dials that find more working addresses.
          - **SAY** Third, save two of your peers, and redial them after a restart. Those are **anchor connections**, or anchors. Add slots, too: each is one more random draw that the attacker has to win. Bitcoin also spreads its peers over different **IP address ranges**, groups of addresses that start alike. Getting into many ranges costs an attacker money.
          - **SEE** The attacker still gets some slots. But it needs all of them, and you need only one.
          - **SAY** Bitcoin has since adopted these tests and anchors, and an inbound connection no longer counts as tried. If your node guards money, also give it a fixed connection to a node that you trust.
  - module: 06-libp2p
    title: Connect securely
    only:
      - slide: your-node
        minutes: 1
        optional: false
        notes: |
          - **SAY** Our own node restarts too. The attacker got one connection, but our anchors, Bob and Carol, held. Bob now has the block.
          - **SAY** But all we did was redial an IP address, and those change hands. Is that really Bob? And how do we talk to him? So far, a connection has just been a line in a drawing, and now we have to build one.
          - **SAY** Every network has these problems, so Ethereum, Polkadot, and the file-sharing network **IPFS** use one library for them, **libp2p**. It's a set of specifications, with versions in Go, Rust, and JavaScript that can talk to each other. It starts with a better address.
      - slide: multiaddr
        minutes: 1.5
        notes: |
          - **SAY** This is a **multiaddr**. Read the first from left to right: `/ip4` gives the IP address, `/tcp` the port, and `/p2p` who must answer.
          - **SAY** That last part is the **peer ID**, which comes from Bob's public key, much like a wallet address. The middle part names a **protocol**, a set of rules for talking. **TCP**, **UDP**, and **QUIC** are the protocols that carry the bytes, a job called **transport**. We'll compare them shortly.
          - **SAY** The second address has `/dns4`, for a domain name. Because each part names itself, a node can list several addresses, and you pick one that you support. In the last, `/p2p-circuit` means going through a **relay**, a node that forwards traffic for a peer that you can't dial directly. Now let's dial Bob.
      - slide: multiaddr-dials
        minutes: 1.5
        notes: |
          - **SAY** Is that really Bob? Every connection opens with a **handshake**, in which each side signs with the private key behind its peer ID. They also agree on a secret, which encrypts everything that follows.
          - **CLICK** Next dials Bob, and the IDs match.
          - **CLICK** Next puts an attacker, Eve, at his IP address. She can't sign as Bob, so you hang up.
          - **ASK** What if we leave the peer ID out?
          - **CLICK** Next tries it. You now have an encrypted connection to the attacker.
          - **CLICK** Next reveals the finding.
          - **SAY** A peer ID proves that it's the same Bob as before. It doesn't prove that he's honest, since anyone can make a key. Now that we've reached him, what do we say?
      - slide: protocol-ids
        minutes: 1.5
        notes: |
          - **SAY** Several things at once. One connection carries many conversations, called **streams**. Each starts with a **protocol ID**, in green, which works like the path in a URL.
          - **SAY** **Ping** asks whether Bob is still there. He echoes some random bytes, and you time the **round trip**, there and back. You need that, because a peer that loses power doesn't say goodbye.
          - **SAY** With the **identify protocol**, Bob introduces himself: his public key, his addresses, and the protocols that he speaks. He also tells you which address he sees you at. Gossip would be one more stream, and so would a protocol of your own. The version number in the ID lets old and new nodes share a network.
          - **SAY** Now suppose that our other anchor, Carol, has moved. The third stream asks for her address in a shared directory, the distributed hash table, or **DHT**. But who keeps a directory when there's no server?
      - slide: dht
        minutes: 1
        notes: |
          - **SAY** Everyone keeps a slice. The design that libp2p uses is called **Kademlia**.
          - **SAY** Here, a **key** isn't for signing. It's what you look up: the hash of Carol's peer ID, written in bits. Each peer knows the keys that are **closest** to its own ID, meaning that they start with the same bits. It has nothing to do with geography.
          - **SEE** Carol's key starts with one-one, so the peer on the right has her address. If you don't know that peer, you ask your way toward it. Several peers know each key, in case one leaves. And if you look up random keys, you meet new peers, so a DHT does discovery too.
      - slide: lookup
        minutes: 2
        optional: true
        notes: |
          - **SAY** Let's watch that. This tree sorts the peers by ID: go left for a zero, and right for a one. The green squares are your **contacts**, the peers whose addresses you have. Everyone knows most of the peers close to them, and only a few far away.
          - **ASK** Which contact would you try first?
          - **CLICK** Next asks the contact that's closest to Carol's key. It replies with peers that are closer to the key.
          - **CLICK** Next asks the best of those. Watch the blue range shrink, as more leading bits match.
          - **CLICK** Next finishes after 3 hops, which here means three requests, because no peer is closer.
          - **SAY** You sent every request yourself, which makes it an **iterative lookup**. Each reply typically rules out half of the remaining peers or more, so even a huge network takes only a few steps.
      - slide: peer-store
        minutes: 1.5
        optional: true
        notes: |
          - **SAY** We've found Carol. Her new address goes in libp2p's address book, the **peer store**, which is organized by peer ID. Addresses change, but the ID stays. Each entry holds what identify told you: that peer's addresses, and which protocols it speaks.
          - **SAY** Discovery fills it from the left. This example is **Substrate**, the toolkit behind Polkadot. You know bootnodes and the DHT. **Reserved peers** are ones that the operator lists by hand, **mDNS** asks who's on your local network, and **authority discovery** looks up the **validators**, which produce the blocks, in the DHT.
          - **SAY** Several sources are safer than one, because an attacker has to poison them all. You dial a peer ID, the store supplies the address, and you open the streams on the right: **notifications** to hear about blocks, **request-response** to fetch them, and ping.
      - slide: transports
        minutes: 1.5
        notes: |
          - **SAY** Back to Bob, who has our block. What carries the bytes to him? The transport has to cope with an internet that loses and reorders packets. Read each column from the bottom: each **layer** builds on the one below.
          - **SAY** TCP resends lost packets, and delivers everything in order. But it gives you a single pipe, which anyone along the way can read. So libp2p adds **Noise**, which does the handshake and encrypts, and **yamux**, which labels each chunk of data with its stream. Sharing a connection that way is **stream multiplexing**.
          - **SAY** UDP just sends packets, with no promises, so libp2p can't use it alone.
          - **SAY** QUIC builds resending, encryption, and streams on top of UDP, and connects faster. It needs one round trip before your first byte, while TCP and its layers need at least three. Between continents, that saves almost half a second. Some networks block UDP, so offer both QUIC and TCP.
      - slide: predict-loss
        minutes: 1.5
        optional: true
        notes: |
          - **SAY** Does it matter which layer provides the streams? Say you have five streams to Bob over TCP, and one carries our block. A different one loses a packet. How many have to wait?
          - **CLICK** Allow a minute for phones or hands. Next shows any phone votes, and then moves on.
      - slide: head-of-line-blocking
        minutes: 1.5
        optional: true
        notes: |
          - **SAY** Each box is a **frame**, a chunk of data with its stream's number.
          - **CLICK** Next starts the five streams over both TCP and QUIC.
          - **CLICK** Next loses one packet. TCP knows nothing about streams, so everything behind the gap waits.
          - **CLICK** Next resends it. The answer is all 5 over TCP, but only 1 over QUIC, which keeps each stream in order separately.
          - **CLICK** Next reveals the finding.
          - **SAY** That's **head-of-line blocking**. Over TCP, a lost ping can delay your block. The block has already reached your machine, but TCP won't hand it over until the gap is filled. Yamux can't help, because it sits on top of TCP. That's the second reason to prefer QUIC.
  - module: 07-nat
    title: Be reachable
    only:
      - slide: your-node
        minutes: 1
        optional: false
        notes: |
          - **SAY** The locks show that our connections are now verified and encrypted. But we dialed every one of them. While Bob validates the block, a newcomer finds our address and dials us, and nothing happens.
          - **SAY** Unlike that Bitcoin server, this node runs at home, behind a **router**, the box that connects you to the internet. Only the router has a **public** IP address, one that the internet can reach. Your devices share it through network address translation, or **NAT**.
          - **SAY** You could live with that. But if no one accepted connections, there'd be no one to dial. Why is the packet dropped?
      - slide: mappings
        minutes: 1.5
        notes: |
          - **SAY** Alice runs a node at home, like you. The wall is her NAT, and time runs downward.
          - **CLICK** Next sends a packet to a relay, a public node that forwards traffic for others. Her NAT picks a public port, and notes that replies to it are for Alice. That note is a **NAT mapping**, drawn as a hole.
          - **CLICK** Next lets the reply in through it.
          - **CLICK** Next has a stranger try. No mapping matches that sender, so the NAT drops the packet.
          - **SAY** This is easy to miss, because your node still has peers and blocks. If all of its connections are outbound, suspect the NAT.
          - **SAY** If you control the router, you can add a permanent mapping, which is **port forwarding**. But what if you can't, and the other peer is behind a NAT too?
      - slide: predict-strict-nats
        minutes: 1.5
        optional: true
        notes: |
          - **SAY** Each NAT is **strict**: it admits only peers that its **host**, the computer behind it, has contacted. Alice and the newcomer, labeled Bob here, dial each other at once. What happens?
          - **CLICK** Allow a minute for phones or hands. Next shows any phone votes, and then moves on.
      - slide: hole-punch
        minutes: 1.5
        notes: |
          - **SAY** You're Alice, and this Bob is the newcomer, not our anchor. Both are **NATed**, or behind a NAT. Both can dial out to a relay, so they use it to swap public addresses and agree on when to dial.
          - **CLICK** Next sends the newcomer's packet, which is dropped.
          - **ASK** Was that packet wasted? Look at his own wall.
          - **CLICK** Next sends yours. To his NAT it looks like a reply, so this dial gets through.
          - **CLICK** Next sends his response, and they're connected.
          - **CLICK** Next reveals the finding.
          - **SAY** That's **hole punching**, the best-known kind of **NAT traversal**. Neither side can open the other's NAT, so each opens its own. In a large study on IPFS, it worked about 70% of the time. The other pairs still need a relay.
  - module: 08-dos
    title: Stay up
    only:
      - slide: your-node
        minutes: 1
        optional: false
        notes: |
          - **SAY** The newcomer is in, and your node now serves anyone, including the attacker. It couldn't take all of your connections, so it goes after your time, with a **flood** of requests. That's **denial of service**.
          - **SAY** A whole network is hard to overload, but one node isn't. Each request is valid, and cheaper to send than to answer. Our anchor, Bob, is finally sending the block, and you're too busy to read it.
          - **ASK** You can't tell an attacker from a busy honest peer. What would you do?
      - slide: per-peer-limit
        minutes: 2
        notes: |
          - **SAY** The defense is **rate limiting**, usually with a **token bucket**. These tokens aren't coins, just permits. They drip into a bucket at a fixed rate, and each request takes one. If the bucket is empty, you drop the request before it joins your queue of work.
          - **CLICK** Next follows ten requests, with one bucket for each peer. The attackers have emptied theirs, but the honest peer hasn't.
          - **ASK** Wouldn't one bucket for everyone be simpler? Who would get its tokens?
          - **CLICK** Next tries that. The node survives, but it drops most honest requests, so the attacker still wins.
          - **CLICK** Next goes back to a bucket per peer, and serves 100%.
          - **SAY** We never had to decide who's malicious. But peer IDs are free, so real nodes also limit each IP address range, and the total.
      - slide: block-arrives
        minutes: 1.5
        optional: false
        notes: |
          - **SAY** The limit holds the attacker back, and there's our block.
          - **ASK** Pick a row. What would have gone wrong without it?
          - **SAY** Let's retrace the trip. A bootnode gave us peers. Gossip moved the block, and one full copy brought it across a partition. Anchors kept an honest peer, and libp2p proved that it was Bob. Hole punching let others in, and per-peer limits kept them from overwhelming us.
          - **SAY** The attacker is still connected. We never removed it, and in an open network we can't. We only made sure that no single stranger decides what we see.
          - **SAY** Now your node validates the block and forwards it. For that newcomer, you're the one honest peer.
      - slide: read-next
        minutes: 1
        optional: false
        notes: |
          - **SAY** If you read one thing, make it the libp2p concepts guide, and then get two nodes to ping each other. If you operate nodes, read Heilman's paper, which is the eclipse attack that you saw. If you design protocols, read the last one, an **RFC**, or technical memo from the internet's standards body.
          - **SAY** Each of today's eight parts is also a chapter in this course's book, with a lab in which you build it yourself.
